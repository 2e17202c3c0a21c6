import { create } from '@bufbuild/protobuf';
import type { InternalRaftRequest } from '../../cluster/etcd-client/api/etcdserverpb/log_pb.js';
import {
  AlarmRequest_AlarmAction,
  AlarmType,
  Compare_CompareResult,
  Compare_CompareTarget,
  type AlarmMember,
  type AlarmRequest,
  type Compare,
  type PutRequest,
  type RequestOp,
  type TxnRequest,
} from '../../cluster/etcd-client/api/etcdserverpb/rpc_pb.js';
import { KeyValueSchema, type KeyValue } from '../../cluster/etcd-client/api/mvccpb/kv_pb.js';
import type { ScratchTable } from './scratch-table.js';

type Operation = RequestOp['request'];

/** Applies requests of the Raft log as etcd does. Leases and permissions are left out, because Holdfast uses none. */
export class LogReplay {
  constructor(
    private readonly table: ScratchTable,
    public revision: number,
    private alarms: readonly Pick<AlarmMember, 'memberID' | 'alarm'>[],
  ) {}

  apply({ txn, put, deleteRange, alarm }: InternalRaftRequest): void {
    if (alarm) this.changeAlarm(alarm);
    if (this.isRaised(AlarmType.CORRUPT)) return;
    if (this.isRaised(AlarmType.NOSPACE) && (put !== undefined || (txn && needsSpace(txn)))) return;
    if (txn) this.write(this.choose(txn));
    if (put) this.write([{ case: 'requestPut', value: put }]);
    if (deleteRange) this.write([{ case: 'requestDeleteRange', value: deleteRange }]);
  }

  /** All comparisons, also nested ones, see the state before the transaction. */
  private choose({ compare, success, failure }: TxnRequest): Operation[] {
    const branch = compare.every((one) => this.holds(one)) ? success : failure;
    return branch.flatMap(({ request }) =>
      request.case === 'requestTxn' ? this.choose(request.value) : [request],
    );
  }

  private holds(compare: Compare): boolean {
    const entries = this.table.range(compare);
    if (entries.length > 0) return entries.every((entry) => matches(entry, compare));
    return compare.target !== Compare_CompareTarget.VALUE && matches(create(KeyValueSchema), compare);
  }

  private write(operations: readonly Operation[]): void {
    const next = this.revision + 1;
    for (const operation of operations) {
      if (operation.case === 'requestPut') {
        this.put(operation.value, BigInt(next));
        this.revision = next;
      } else if (operation.case === 'requestDeleteRange' && this.table.deleteRange(operation.value)) {
        this.revision = next;
      }
    }
  }

  private put({ key, value }: PutRequest, modRevision: bigint): void {
    const { createRevision = modRevision, version = 0n } = this.table.range({ key })[0] ?? {};
    this.table.put(
      create(KeyValueSchema, { key, value, createRevision, modRevision, version: version + 1n }),
    );
  }

  private isRaised(type: AlarmType): boolean {
    return this.alarms.some(({ alarm }) => alarm === type);
  }

  private changeAlarm(request: AlarmRequest): void {
    if (request.action === AlarmRequest_AlarmAction.GET) return;
    const others = this.alarms.filter(
      ({ memberID, alarm }) => memberID !== request.memberID || alarm !== request.alarm,
    );
    this.alarms = request.action === AlarmRequest_AlarmAction.ACTIVATE ? [...others, request] : others;
  }
}

function needsSpace({ success, failure }: TxnRequest): boolean {
  return [...success, ...failure].some(({ request }) => request.case === 'requestPut');
}

function matches(entry: KeyValue, compare: Compare): boolean {
  const order = difference(entry, compare);
  return {
    [Compare_CompareResult.EQUAL]: order === 0,
    [Compare_CompareResult.NOT_EQUAL]: order !== 0,
    [Compare_CompareResult.GREATER]: order > 0,
    [Compare_CompareResult.LESS]: order < 0,
  }[compare.result];
}

function difference(entry: KeyValue, { target, targetUnion: { value = 0n } }: Compare): number {
  if (typeof value !== 'bigint') return Buffer.compare(entry.value, value);
  if (target === Compare_CompareTarget.MOD) return Number(entry.modRevision - value);
  return Number((target === Compare_CompareTarget.CREATE ? entry.createRevision : entry.version) - value);
}
