/** The host in the links that a server prints. A browser refuses one that the certificate isn't valid for. */

import { X509Certificate } from 'node:crypto';
import { isIP, isIPv6 } from 'node:net';
import type { Language } from '../text/translated';
import type { Certificate } from './certificate';
import { certificateMessages } from './certificate-messages';
import { CliError } from './cli-error';

export interface Naming {
  /** What the server listens on. */
  readonly host: string;
  readonly name?: string;
  readonly certificate?: Certificate;
}

const HOST_NAME = /^[\w-]+(?:\.[\w-]+)*$/;
const LOOPBACK = /^(?:127\.[\d.]+|::1|localhost)$/;

const hostIn = (url: string) => new URL(url).hostname.replace(/^\[|\]$/g, '');

function covers({ cert }: Certificate, host: string): boolean {
  const x509 = new X509Certificate(cert);
  // Browsers ignore the subject's common name.
  return Boolean(isIP(host) ? x509.checkIP(host) : x509.checkHost(host, { subject: 'never' }));
}

function namesIn({ cert }: Certificate, kind = /^(?:DNS|IP Address):/): string[] {
  const entries = new X509Certificate(cert).subjectAltName?.split(', ') ?? [];
  return entries.filter((entry) => kind.test(entry)).map((entry) => entry.replace(kind, ''));
}

const listedNames = (certificate: Certificate) => namesIn(certificate).join(', ') || 'no subjectAltName';

const publicNames = (certificate: Certificate) => namesIn(certificate, /^DNS:/).filter((name) => name !== 'localhost');

/** Throws CliError. */
export function checkName({ name, certificate }: Naming, language: Language): void {
  if (name === undefined) return;

  const words = certificateMessages[language];
  const isHostName = HOST_NAME.test(name) && URL.canParse(`http://${name}`);
  if (!isIP(name) && !isHostName) throw new CliError(words.badName(name));
  if (certificate && !covers(certificate, name)) throw new CliError(words.notCovered(name, listedNames(certificate)));
}

/** A host that is known to lead to this server. */
function certainHost(address: string, { host, name, certificate }: Naming): string | undefined {
  if (name !== undefined || !certificate) return name ?? address;

  const candidates = [...(isIP(host) ? [] : [host]), address, ...(LOOPBACK.test(address) ? ['localhost'] : [])];
  return candidates.find((each) => covers(certificate, each));
}

const guessedHost = ({ certificate }: Naming) =>
  certificate && publicNames(certificate).find((name) => !name.includes('*'));

export function namedUrls(urls: readonly string[], naming: Naming): string[] {
  if (naming.name === undefined && !naming.certificate) return [...urls];

  const named = urls.map((text) => {
    const url = new URL(text);
    const host = certainHost(hostIn(text), naming) ?? guessedHost(naming) ?? hostIn(text);
    url.hostname = isIPv6(host) ? `[${host}]` : host;
    return url.href;
  });

  return [...new Set(named)];
}

/** Over plain HTTP, a link to loopback keeps the instructor's secret off the network. */
export function instructorUrl(url: string, naming: Naming): string {
  if (!naming.certificate && (naming.name === undefined || LOOPBACK.test(hostIn(url)))) return url;

  return namedUrls([url], naming)[0] ?? url;
}

/** A certificate with a single name leaves no doubt. */
export function nameWarning(urls: readonly string[], naming: Naming, language: Language): string | undefined {
  const { certificate } = naming;
  if (!certificate) return undefined;

  const address = urls.map(hostIn).findLast((each) => certainHost(each, naming) === undefined);
  if (address === undefined) return undefined;

  const words = certificateMessages[language];
  const guess = guessedHost(naming);
  if (guess === undefined) return words.noName(address, listedNames(certificate));
  return publicNames(certificate).length > 1 ? words.guessedName(guess, listedNames(certificate)) : undefined;
}
