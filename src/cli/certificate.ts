import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createSecureContext } from 'node:tls';
import { CliError } from './cli-error';

export const TLS = { cert: { type: 'string' }, key: { type: 'string' } } as const;

export interface Certificate {
  readonly cert: Buffer;
  readonly key: Buffer;
}

/** Undefined without the two options. Throws CliError. */
export function readCertificate({ cert, key }: { cert?: string; key?: string }): Certificate | undefined {
  if (cert === undefined && key === undefined) return undefined;
  if (cert === undefined || key === undefined) throw new CliError('serve takes --cert and --key together');

  try {
    const certificate = { cert: readFileSync(cert), key: readFileSync(key) };
    createSecureContext(certificate);
    // The context accepts empty files.
    if (!new X509Certificate(certificate.cert).checkPrivateKey(createPrivateKey(certificate.key)))
      throw new CliError(`${key} is not the key of ${cert}`);

    return certificate;
  } catch (error) {
    if (!(error instanceof Error && 'code' in error)) throw error;
    throw new CliError(`can't use ${cert} and ${key} as a PEM certificate and its key: ${error.message}`);
  }
}

/** A browser refuses an address that the certificate doesn't name, so such URLs get the certificate's first host name. */
export function certifiedUrls(urls: readonly string[], certificate: Certificate | undefined): string[] {
  if (!certificate) return [...urls];

  const names = new X509Certificate(certificate.cert).subjectAltName?.split(', ') ?? [];
  const hostName = names.find((name) => /^DNS:[^*]/.test(name))?.slice('DNS:'.length);
  const certified = urls.map((text) => {
    const url = new URL(text);
    const isNamed = [`DNS:${url.hostname}`, `IP Address:${url.hostname}`].some((name) => names.includes(name));
    if (hostName && !isNamed) url.hostname = hostName;
    return url.href;
  });
  return [...new Set(certified)];
}
