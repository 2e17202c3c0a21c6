// Plain values name an enum's value in camel case: INCIDENT_MARK_FOLLOW_UP is 'followUp'.
import type { DescEnum, EnumShape } from '@bufbuild/protobuf';
import type * as account from '../api/holdfast/v1/account_pb.js';
import type * as activity from '../api/holdfast/v1/activity_pb.js';
import type * as admin from '../api/holdfast/v1/admin_pb.js';
import type * as bot from '../api/holdfast/v1/bot_pb.js';
import type * as call from '../api/holdfast/v1/call_pb.js';
import type * as cluster from '../api/holdfast/v1/cluster_pb.js';
import type * as contact from '../api/holdfast/v1/contact_pb.js';
import type * as content from '../api/holdfast/v1/content_pb.js';
import type * as conversation from '../api/holdfast/v1/conversation_pb.js';
import type * as drill from '../api/holdfast/v1/drill_pb.js';
import type * as emailInvitation from '../api/holdfast/v1/email_invitation_pb.js';
import type * as file from '../api/holdfast/v1/file_pb.js';
import type * as imports from '../api/holdfast/v1/import_pb.js';
import type * as importJob from '../api/holdfast/v1/import_job_pb.js';
import type * as incident from '../api/holdfast/v1/incident_pb.js';
import type * as integration from '../api/holdfast/v1/integration_pb.js';
import type * as mail from '../api/holdfast/v1/mail_pb.js';
import type * as mailServer from '../api/holdfast/v1/mail_server_pb.js';
import type * as monitor from '../api/holdfast/v1/monitor_pb.js';
import type * as onCall from '../api/holdfast/v1/on_call_pb.js';
import type * as pagingProvider from '../api/holdfast/v1/paging_provider_pb.js';
import type * as people from '../api/holdfast/v1/people_pb.js';
import type * as quiet from '../api/holdfast/v1/quiet_pb.js';
import type * as session from '../api/holdfast/v1/session_pb.js';
import type * as signIn from '../api/holdfast/v1/sign_in_pb.js';
import type * as team from '../api/holdfast/v1/team_pb.js';
import type * as urgent from '../api/holdfast/v1/urgent_pb.js';

/** A field's type doesn't tell its enum's names, so the compiler looks them up in these files. */
type ApiFile =
  | typeof account
  | typeof activity
  | typeof admin
  | typeof bot
  | typeof call
  | typeof cluster
  | typeof contact
  | typeof content
  | typeof conversation
  | typeof drill
  | typeof emailInvitation
  | typeof file
  | typeof imports
  | typeof importJob
  | typeof incident
  | typeof integration
  | typeof mail
  | typeof mailServer
  | typeof monitor
  | typeof onCall
  | typeof pagingProvider
  | typeof people
  | typeof quiet
  | typeof session
  | typeof signIn
  | typeof team
  | typeof urgent;

type EnumsOf<File> = File extends unknown ? Extract<File[keyof File], { readonly UNSPECIFIED: 0 }> : never;

type CamelCase<Name> = Name extends `${infer First}_${infer Rest}`
  ? `${Lowercase<First>}${Capitalize<CamelCase<Rest>>}`
  : Lowercase<Name & string>;

type NameIn<Enum, Value> = Enum extends { readonly UNSPECIFIED: Value }
  ? CamelCase<Exclude<keyof Enum, 'UNSPECIFIED'>>
  : never;

/** The names of an enum's values. `never` for other types. */
export type EnumName<Value> = [Value] extends [number]
  ? `${number}` extends `${Value}`
    ? never
    : NameIn<EnumsOf<ApiFile>, Value>
  : never;

/** Maps the values of an enum to names and back. Use `namesOf`, unless the names differ from the enum's own. */
export class Names<Name extends string, Value extends number> {
  constructor(private readonly values: Readonly<Record<Name, Value>>) {}

  valueOf(name: Name): Value {
    return this.values[name];
  }

  /** Undefined for unspecified and unknown values. */
  nameOf(value: Value): Name | undefined {
    return (Object.keys(this.values) as Name[]).find((name) => this.values[name] === value);
  }
}

const known = new Map<DescEnum, Names<string, number>>();

export function namesOf<Schema extends DescEnum>(
  schema: Schema,
): Names<EnumName<EnumShape<Schema>>, EnumShape<Schema>>;
export function namesOf(schema: DescEnum): Names<string, number> {
  let names = known.get(schema);
  if (!names) {
    const specified = schema.values.filter(({ number }) => number !== 0);
    names = new Names(Object.fromEntries(specified.map((one) => [camelCase(one.localName), one.number])));
    known.set(schema, names);
  }
  return names;
}

function camelCase(name: string): string {
  return name.toLowerCase().replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
}
