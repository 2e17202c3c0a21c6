import { AcmeError } from '../../adapters/acme/certificate-authority.js';
import { CertificateService } from '../../api/holdfast/internal/v1/certificate_pb.js';
import { operatorOnly } from '../../rpc/auth/policies.js';
import { unary, type Routes } from '../../rpc/route.js';
import type { NodeServer } from './node-server.js';

const { method } = CertificateService;

export const certificateRoutes: Routes<object, NodeServer> = [
  unary(method.listCertificates, 'read', operatorOnly, (call) => {
    const status = call.server.acme?.status();
    return status ? { ...status, certificates: [...status.certificates] } : {};
  }),

  unary(method.renewCertificate, 'long', operatorOnly, async ({ server: { acme } }, { name, newAccount }) => {
    const names = acme?.status().certificates.map((certificate) => certificate.name) ?? [];
    if (!acme || !names.includes(name))
      return { refusal: `${name} is not one of this server's names: ${names.join(', ')}` };
    try {
      if (newAccount) await acme.replaceAccount();
    } catch (error) {
      if (error instanceof AcmeError)
        return { refusal: `could not replace the ACME account: ${error.message}` };
      throw error;
    }
    await acme.renew(name);
    return {};
  }),
];
