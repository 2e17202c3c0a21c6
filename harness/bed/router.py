"""The router of a test bed (router.ts starts it). Usage: router.py FOLDER

It creates the bed's user namespace and a network namespace for itself. The kernel forwards between the hosts. Packets of
a pair with a delay or a cut take a detour through this program, which holds or drops them. That needs neither netem nor
/dev/net/tun, but a packet socket, which Node.js lacks.

Each line of input is a request in JSON, and gets one line in response. The input ends when the owner of the bed ends,
even by SIGKILL. The router then kills the processes of its user namespace, and deletes FOLDER.
"""

import collections
import ctypes
import functools
import heapq
import itertools
import json
import math
import os
import select
import shutil
import signal
import socket
import struct
import subprocess
import sys
import time

CLONE_NEWUSER, CLONE_NEWNET = 0x10000000, 0x40000000
SOL_PACKET, PACKET_VNET_HDR, ETH_P_IP = 263, 15, 0x0800
# A packet begins with a virtio header and an Ethernet header.
IP_OFFSET = 10 + 14
RST, ACK = 0x04, 0x10
# A throttled link drops the packets that would wait longer.
BACKLOG_SECONDS = 2


def write(path, text):
    with open(path, "w") as file:
        file.write(text)


def ip(*commands):
    if commands:
        subprocess.run(["ip", "-batch", "-"], input="\n".join(commands) + "\n", text=True, check=True)


def unshare():
    user, group = os.geteuid(), os.getegid()
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWUSER | CLONE_NEWNET) != 0:
        sys.exit(f"unshare: {os.strerror(ctypes.get_errno())}")
    write("/proc/self/setgroups", "deny")
    write("/proc/self/uid_map", f"0 {user} 1")
    write("/proc/self/gid_map", f"0 {group} 1")


def namespace_of(pid, kind):
    try:
        return os.readlink(f"/proc/{pid}/ns/{kind}")
    except OSError:
        return None


def kill_processes(network=None):
    """Kills the other processes of the bed, or those in one of its network namespaces, and waits for their end."""
    bed = os.readlink("/proc/self/ns/user")

    def is_target(pid):
        # A zombie has a user namespace, but no network namespace.
        found = namespace_of(pid, "net")
        return namespace_of(pid, "user") == bed and found and network in (None, found) and pid != os.getpid()

    while targets := [pid for pid in map(int, filter(str.isdigit, os.listdir("/proc"))) if is_target(pid)]:
        for pid in targets:
            try:
                os.kill(pid, signal.SIGKILL)
            except ProcessLookupError:
                pass
        time.sleep(0.01)


def ports_of(packet):
    if packet[IP_OFFSET + 9] not in (socket.IPPROTO_TCP, socket.IPPROTO_UDP):
        return ()
    start = IP_OFFSET + 4 * (packet[IP_OFFSET] & 15)
    return struct.unpack_from("!HH", packet, start) if len(packet) >= start + 4 else ()


def checksum(data):
    return struct.pack("!H", -int.from_bytes(data, "big") % 0xFFFF)


def reset_for(packet):
    """The response of a closed port to a TCP segment. None for a reset, and for other protocols."""
    if packet[IP_OFFSET + 9] != socket.IPPROTO_TCP:
        return None
    start = IP_OFFSET + 4 * (packet[IP_OFFSET] & 15)
    source, destination, seq, ack, flags = struct.unpack_from("!HHIIxB", packet, start)
    if flags & RST:
        return None
    seq, ack, flags = (ack, 0, RST) if flags & ACK else (0, (seq + 1) % 2**32, RST | ACK)
    addresses = b"".join(reversed(struct.unpack_from("4s4s", packet, IP_OFFSET + 12)))
    tcp = struct.pack("!HHIIBBH", destination, source, seq, ack, 5 << 4, flags, 0)
    tcp += checksum(addresses + struct.pack("!HH", socket.IPPROTO_TCP, 20) + tcp) + bytes(2)
    header = struct.pack("!BxH4xBB", 0x45, 40, 64, socket.IPPROTO_TCP)
    return bytes(10) + packet[10:IP_OFFSET] + header + checksum(header + addresses) + addresses + tcp


def filtered(packet, blocked):
    """What travels on instead of the packet, if anything. `blocked`: see `Link` in router.ts."""
    ports = ports_of(packet) if blocked else ()
    mode = blocked.get(str(ports[1])) if ports else None
    if mode == "drop":
        return None
    if mode == "reject":
        return reset_for(packet)
    if mode == "close":
        return reset_for(packet) or packet
    return packet


@functools.lru_cache(maxsize=None)
def pair_of(addresses):
    return f"{socket.inet_ntoa(addresses[:4])} to {socket.inet_ntoa(addresses[4:])}"


class Router:
    def __init__(self):
        # All three by "SOURCE to DESTINATION".
        self.links = {}
        self.counts = collections.Counter()
        self.busy_until = {}
        self.queue = []
        self.buffer = memoryview(bytearray(1 << 17))
        self.sequence = itertools.count()
        write("/proc/sys/net/ipv4/ip_forward", "1")
        for devices in ("all", "default"):
            write(f"/proc/sys/net/ipv4/conf/{devices}/rp_filter", "0")
        # Without ARP, frames carry the address of `detour` itself: `relay` ignores them, and `detour` takes them back.
        ip(
            "link set dev lo up",
            "link add name detour type veth peer name relay",
            "link set dev detour arp off up",
            "link set dev relay up",
            "address add 10.0.0.254/32 dev detour",
            "route add blackhole default",
            "route add default dev detour table 100",
            "rule add priority 1 iif detour lookup main",
        )
        self.relay = socket.socket(socket.AF_PACKET, socket.SOCK_RAW)
        # The virtio header preserves checksum and segmentation offloading, so one read takes up to 64 KiB.
        self.relay.setsockopt(SOL_PACKET, PACKET_VNET_HDR, 1)
        for buffer in (socket.SO_RCVBUF, socket.SO_SNDBUF):
            self.relay.setsockopt(socket.SOL_SOCKET, buffer, 32 << 20)
        self.relay.bind(("relay", ETH_P_IP))

    def run(self):
        unread = b""
        while True:
            timeout = max(0, self.queue[0][0] - time.monotonic()) if self.queue else None
            readable, _, _ = select.select([0, self.relay], [], [], timeout)
            if self.relay in readable:
                self.receive()
            if self.queue and self.queue[0][0] <= time.monotonic():
                self.relay.send(heapq.heappop(self.queue)[2])
            if 0 in readable:
                if not (more := os.read(0, 65536)):
                    return
                *lines, unread = (unread + more).split(b"\n")
                for line in lines:
                    self.handle(json.loads(line))
                    print(json.dumps(self.counts), flush=True)

    def receive(self):
        for _ in range(256):
            try:
                size = self.relay.recv_into(self.buffer, 0, socket.MSG_DONTWAIT)
            except BlockingIOError:
                return
            packet = bytes(self.buffer[:size])
            pair = pair_of(packet[IP_OFFSET + 12 : IP_OFFSET + 20])
            link = self.links.get(pair, {"delay": 0, "cuts": []})
            is_cut = link["cuts"] and any(port == "all" or port in ports_of(packet) for port in link["cuts"])
            wait = self.wait_for(pair, size - IP_OFFSET, link["limits"]) if link.get("limits") else 0
            is_cut = is_cut or wait is None
            if is_cut or wait or link["delay"]:
                self.counts[pair] += 1
            if not is_cut and (packet := filtered(packet, link.get("blocked", {}))):
                due = time.monotonic() + wait + link["delay"] / 1000
                heapq.heappush(self.queue, (due, next(self.sequence), packet))

    def wait_for(self, pair, size, limits):
        """Seconds that a packet needs to pass a link with limits. None if the link drops the packet."""
        now = time.monotonic()
        rate = min(limit.get("bytesPerSecond", math.inf) for limit in limits)
        wait = max(0, self.busy_until.get(pair, 0) - now) + size / rate
        if wait > BACKLOG_SECONDS or any(size > limit.get("maxPacketBytes", size) for limit in limits):
            return None
        self.busy_until[pair] = now + wait
        return wait

    def handle(self, request):
        links = request.get("links", self.links)
        ip(
            *request.get("ip", []),
            *(f"rule add priority 2 from {pair} lookup 100" for pair in links.keys() - self.links.keys()),
            *(f"rule delete priority 2 from {pair} lookup 100" for pair in self.links.keys() - links.keys()),
        )
        self.links = links
        if "kill" in request:
            kill_processes(request["kill"])


folder = sys.argv[1]
unshare()
signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
try:
    Router().run()
finally:
    kill_processes()
    shutil.rmtree(folder, ignore_errors=True)
