import { create } from '@bufbuild/protobuf';
import {
  MailEncryption,
  MailOAuth2Schema,
  type MailServer as ApiServer,
} from '../api/holdfast/v1/mail_server_pb.js';
import type { MailServer } from '../model/content/mail-server.js';

type Fields = Omit<ApiServer, '$typeName' | '$unknown'>;

const encryptions = {
  starttls: MailEncryption.UNSPECIFIED,
  tls: MailEncryption.TLS,
  none: MailEncryption.NONE,
} as const;

export function encodeMailServer(server: MailServer): Fields {
  const { host, port, tls, user, from, page, tokenUrl, clientId = '', scope = '' } = server;
  const oauth2 = tokenUrl !== undefined && {
    oauth2: create(MailOAuth2Schema, { tokenUrl, clientId, scope }),
  };
  return { host, port, encryption: encryptions[tls], user, sender: from, linkUrl: page, ...oauth2 };
}

export function decodeMailServer({
  host,
  port,
  encryption,
  user,
  sender,
  linkUrl,
  oauth2,
}: Fields): MailServer {
  const tls = (['tls', 'none'] as const).find((name) => encryptions[name] === encryption) ?? 'starttls';
  const server = { host, port, tls, user, from: sender, page: linkUrl } as const;
  return oauth2
    ? { ...server, tokenUrl: oauth2.tokenUrl, clientId: oauth2.clientId, scope: oauth2.scope }
    : server;
}
