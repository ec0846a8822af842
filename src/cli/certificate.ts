import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createSecureContext } from 'node:tls';
import type { Language } from '../text/translated';
import { certificateMessages } from './certificate-messages';
import { CliError } from './cli-error';

export const TLS = { cert: { type: 'string' }, key: { type: 'string' } } as const;

export interface Certificate {
  readonly cert: Buffer;
  readonly key: Buffer;
}

const PEM_CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;
/** The header of PKCS #8, and that of OpenSSL's older format. */
const ENCRYPTED_KEY = /BEGIN ENCRYPTED PRIVATE KEY|Proc-Type: 4,ENCRYPTED/;
const RENEWAL_MS = 14 * 86_400_000;

/** Undefined without the two options. Throws CliError. */
export function readCertificate(
  { cert, key }: { cert?: string; key?: string },
  language: Language,
): Certificate | undefined {
  if (cert === undefined && key === undefined) return undefined;
  if (cert === undefined || key === undefined) throw new CliError('serve takes --cert and --key together');

  const words = certificateMessages[language];
  try {
    const certificate = { cert: readFileSync(cert), key: readFileSync(key) };
    if (ENCRYPTED_KEY.test(certificate.key.toString())) throw new CliError(words.encrypted(key));

    const privateKey = createPrivateKey(certificate.key);
    if (!new X509Certificate(certificate.cert).checkPrivateKey(privateKey)) {
      const chain = certificate.cert.toString().match(PEM_CERTIFICATE) ?? [];
      const isLater = chain.some((each) => new X509Certificate(each).checkPrivateKey(privateKey));
      throw new CliError(isLater ? words.reversed(cert) : words.wrongKey(key, cert));
    }

    createSecureContext(certificate);
    return certificate;
  } catch (error) {
    if (!(error instanceof Error && 'code' in error)) throw error;
    throw new CliError(`can't use ${cert} and ${key} as a PEM certificate and its key: ${error.message}`);
  }
}

/** The server starts all the same, because a class in progress can still accept the browser's warning. */
export function validityWarning({ cert }: Certificate, now: number, language: Language): string | undefined {
  const words = certificateMessages[language];
  const { validFrom, validTo } = new X509Certificate(cert);
  const dateOf = (text: string) => `${new Date(text).toISOString().slice(0, 16).replace('T', ' ')} UTC`;

  if (now < Date.parse(validFrom)) return words.notYetValid(dateOf(validFrom));
  if (now > Date.parse(validTo)) return words.expired(dateOf(validTo));
  return now > Date.parse(validTo) - RENEWAL_MS ? words.expiresSoon(dateOf(validTo)) : undefined;
}
