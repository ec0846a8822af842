import { createPrivateKey, X509Certificate } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readCertificate, validityWarning } from './certificate';
import { selfSigned } from './testing';

const { cert: OWN, key: KEY } = selfSigned('class.test');
/** It stands for any certificate with another key. */
const ISSUER = selfSigned('issuer.test').cert;

const folder = mkdtempSync(join(tmpdir(), 'quorate-certificate-'));
afterAll(() => rmSync(folder, { recursive: true }));

function read(cert: string, key: string | Buffer) {
  const paths = { cert: join(folder, 'cert.pem'), key: join(folder, 'key.pem') };
  writeFileSync(paths.cert, cert);
  writeFileSync(paths.key, key);

  return readCertificate(paths, 'en');
}

test('a chain and a combined file are accepted', () => {
  expect(read(OWN + ISSUER, KEY)?.cert.toString()).toBe(OWN + ISSUER);
  expect(read(KEY + OWN, KEY + OWN)).toBeDefined();
});

test('a reversed chain is told from a wrong key', () => {
  expect(() => read(ISSUER + OWN, KEY)).toThrow('in the wrong order');
  expect(() => read(OWN + ISSUER, selfSigned('other.test').key)).toThrow('is not the key of');
});

test.each(['pkcs8', 'sec1'] as const)('an encrypted key in the format %s is named as such', (type) => {
  const key = createPrivateKey(KEY).export({ type, format: 'pem', cipher: 'aes-256-cbc', passphrase: 'tulip' });

  expect(() => read(OWN, key)).toThrow('is encrypted');
});

test.each([
  [-91, 'is not valid before'],
  [-15, undefined],
  [-13, 'expires on'],
  [1, 'expired on'],
])('%i days from its end, a certificate for 90 days gets the warning "%s"', (days, warning) => {
  const now = Date.parse(new X509Certificate(OWN).validTo) + days * 86_400_000;
  const certificate = { cert: Buffer.from(OWN), key: Buffer.from(KEY) };

  expect(validityWarning(certificate, now, 'en')).toEqual(warning && expect.stringContaining(warning));
});

test.each([
  [{ cert: 'package.json' }, '--cert and --key together'],
  [{ cert: 'missing.pem', key: 'missing.key' }, 'ENOENT'],
  [{ cert: 'package.json', key: 'package.json' }, 'as a PEM certificate'],
])('%o is refused', (options, message) => {
  expect(() => readCertificate(options, 'en')).toThrow(message);
});
