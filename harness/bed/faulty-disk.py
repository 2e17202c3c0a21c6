"""Runs a command whose disk can fail (faulty-disk.ts controls it). Usage: faulty-disk.py RULES COMMAND...

This process installs a seccomp filter and becomes the command. The filter makes some system calls of the command and
its descendants wait for a supervisor, which delays them, fails them or lets them continue. The supervisor is outside
the command's process tree, and ends with the last process of that tree.

Each NAME.json in the folder RULES is a `DiskRule`. NAME.json.hits grows by a byte for each call that the rule affects.
A filter can't tell files from sockets, so `read` and `write` are left alone: they would slow down all traffic.
"""

import contextlib
import ctypes
import errno
import fcntl
import json
import os
import select
import signal
import socket
import struct
import sys
import time

# The numbers on x86_64 and aarch64, the operation, and the first arguments: a descriptor, a path, or both ("at").
CALLS = {
    "fsync": (74, 82, "sync", "fd"),
    "fdatasync": (75, 83, "sync", "fd"),
    "pread64": (17, 67, "read", "fd"),
    "openat": (257, 56, "open", "at"),
    "ftruncate": (77, 46, "write", "fd"),
    "fallocate": (285, 47, "write", "fd"),
    "mkdir": (83, None, "create", "path"),
    "mkdirat": (258, 34, "create", "at"),
    "rename": (82, None, "write", "path"),
    "renameat": (264, 38, "write", "at"),
    "rmdir": (84, None, "write", "path"),
    "unlink": (87, None, "write", "path"),
    "unlinkat": (263, 35, "write", "at"),
}
MACHINE = ("x86_64", "aarch64").index(os.uname().machine)
BY_NUMBER = {call[MACHINE]: call[2:] for call in CALLS.values() if call[MACHINE] is not None}
SYS_SECCOMP = (317, 277)[MACHINE]
SET_MODE_FILTER, SPEC_ALLOW, NEW_LISTENER, WAIT_KILLABLE_RECV = 1, 4, 8, 32
BPF_LOAD, BPF_JEQ, BPF_RET, RET_ALLOW, RET_USER_NOTIF = 0x20, 0x15, 0x06, 0x7FFF0000, 0x7FC00000
NOTIF_RECV, NOTIF_SEND, FLAG_CONTINUE = 0xC0502100, 0xC0182101, 1
NOTIF_SET_FLAGS, SYNC_WAKE_UP = 0x40082104, 1
AT_FDCWD = -100


def install_filter():
    """Returns the descriptor that receives the calls."""
    jumps = [(BPF_JEQ, len(BY_NUMBER) - i, 0, number) for i, number in enumerate(BY_NUMBER)]
    lines = [(BPF_LOAD, 0, 0, 0), *jumps, (BPF_RET, 0, 0, RET_ALLOW), (BPF_RET, 0, 0, RET_USER_NOTIF)]
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *line) for line in lines))
    program = struct.pack("HP", len(lines), ctypes.addressof(code))
    # Without WAIT_KILLABLE_RECV, each of Go's frequent signals would restart a delay.
    flags = SPEC_ALLOW | NEW_LISTENER | WAIT_KILLABLE_RECV
    listener = ctypes.CDLL(None, use_errno=True).syscall(SYS_SECCOMP, SET_MODE_FILTER, flags, program)
    if listener < 0:
        sys.exit(f"faulty disks need seccomp and Linux 5.19: {os.strerror(ctypes.get_errno())}")
    return listener


def path_of(pid, form, args):
    fd = AT_FDCWD if form == "path" else ctypes.c_int(args[0]).value
    base = os.readlink(f"/proc/{pid}/cwd" if fd == AT_FDCWD else f"/proc/{pid}/fd/{fd}")
    if form == "fd":
        return base
    with open(f"/proc/{pid}/mem", "rb", buffering=0) as memory:
        name = os.pread(memory.fileno(), 4096, args[0 if form == "path" else 1]).partition(b"\0")[0]
    return os.path.normpath(os.path.join(base, os.fsdecode(name)))


def rules_for(pid, number, args):
    """The rules that affect a call, by file name."""
    found = {}
    # The caller can die, and a rule can be deleted, at any time.
    with contextlib.suppress(OSError):
        for name in (name for name in os.listdir() if name.endswith(".json")):
            operation, form = BY_NUMBER[number]
            path = path_of(pid, form, args)
            also_reads = operation == "open" and args[2] & os.O_ACCMODE == os.O_RDWR
            if operation == "open":
                operation = "write" if args[2] & (os.O_ACCMODE | os.O_CREAT) else "read"
            elif operation == "create" and not os.path.exists(path):
                operation = "write"
            with open(name) as file:
                rule = json.load(file)
            is_named = operation in rule["operations"] or (also_reads and "read" in rule["operations"])
            if is_named and f"{path}/".startswith(f"{rule['path']}/"):
                found[name] = rule
                with open(f"{name}.hits", "a") as hits:
                    hits.write(".")
    return found


def supervise(listener):
    # From Linux 6.6, the caller can hand its core straight to the supervisor.
    with contextlib.suppress(OSError):
        fcntl.ioctl(listener, NOTIF_SET_FLAGS, SYNC_WAKE_UP)
    poll = select.poll()
    poll.register(listener, select.POLLIN)
    waiting = {}
    while True:
        for _, event in poll.poll(20 if waiting else None):
            if event & select.POLLHUP:
                return
            # ENOENT, here and below: a signal has ended the call.
            with contextlib.suppress(FileNotFoundError):
                call, pid, number, *args = struct.unpack("QI4xi12x6Q", fcntl.ioctl(listener, NOTIF_RECV, bytes(80)))
                waiting[call] = (time.monotonic(), rules_for(pid, number, args))
        for call, (start, matches) in list(waiting.items()):
            rules = [rule for name, rule in matches.items() if os.path.exists(name)]
            if any(time.monotonic() < start + rule.get("delay", 0) / 1000 for rule in rules):
                continue
            del waiting[call]
            error = next((getattr(errno, rule["error"]) for rule in rules if "error" in rule), 0)
            with contextlib.suppress(FileNotFoundError):
                fcntl.ioctl(listener, NOTIF_SEND, struct.pack("QqiI", call, 0, -error, 0 if error else FLAG_CONTINUE))


def start_supervisor(folder):
    """Returns a socket on which the supervisor expects the filter's descriptor."""
    ours, theirs = socket.socketpair()
    if os.fork():
        os.wait()
        return ours
    if not os.fork():
        os.setsid()
        os.chdir(folder)
        ours.close()
        for listener in socket.recv_fds(theirs, 1, 1)[1]:
            # The command's parent waits for the command's pipes to close.
            os.dup2(listener, 0)
            os.closerange(1, 1024)
            supervise(0)
    os._exit(0)


supervisor = start_supervisor(sys.argv[1])
supervisor.sendmsg([b"."], [(socket.SOL_SOCKET, socket.SCM_RIGHTS, struct.pack("i", install_filter()))])
for ignored in (signal.SIGPIPE, signal.SIGXFSZ):
    signal.signal(ignored, signal.SIG_DFL)
os.execvp(sys.argv[2], sys.argv[2:])
