/** Certificates for tests. They are made when a test runs, so that the repository holds no private key. */

import { generateKeyPairSync, sign, X509Certificate } from 'node:crypto';
import { isIPv4 } from 'node:net';

/** The tags of DER that a certificate (RFC 5280) needs. */
const TAG = {
  integer: 0x02,
  bitString: 0x03,
  octetString: 0x04,
  objectId: 0x06,
  utf8String: 0x0c,
  utcTime: 0x17,
  sequence: 0x30,
  set: 0x31,
  dnsName: 0x82,
  ipAddress: 0x87,
  version: 0xa0,
  extensions: 0xa3,
};

function element(tag: number, ...parts: Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const size = content.length;
  const length = size < 0x80 ? [size] : size < 0x100 ? [0x81, size] : [0x82, size >> 8, size & 0xff];

  return Buffer.concat([Buffer.from([tag, ...length]), content]);
}

const sequence = (...parts: Buffer[]) => element(TAG.sequence, ...parts);
const integer = (value: number) => element(TAG.integer, Buffer.from([value]));
const objectId = (hex: string) => element(TAG.objectId, Buffer.from(hex, 'hex'));
const utcTime = (text: string) => element(TAG.utcTime, Buffer.from(text));

const ECDSA_WITH_SHA256 = sequence(objectId('2a8648ce3d040302'));
const COMMON_NAME = objectId('550403');
const SUBJECT_ALT_NAME = objectId('551d11');
const VERSION_3 = element(TAG.version, integer(2));

const alternativeName = (host: string) =>
  isIPv4(host)
    ? element(TAG.ipAddress, Buffer.from(host.split('.').map(Number)))
    : element(TAG.dnsName, Buffer.from(host));

/** Both as PEM. The certificate's common name is class.test, and it is valid for the first 90 days of 2030. */
export function selfSigned(...hosts: string[]): { cert: string; key: string } {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });

  const name = sequence(element(TAG.set, sequence(COMMON_NAME, element(TAG.utf8String, Buffer.from('class.test')))));
  const validity = sequence(utcTime('300101000000Z'), utcTime('300401000000Z'));
  const keyInfo = publicKey.export({ type: 'spki', format: 'der' });
  const names = sequence(SUBJECT_ALT_NAME, element(TAG.octetString, sequence(...hosts.map(alternativeName))));
  const extensions = element(TAG.extensions, sequence(names));
  const body = sequence(VERSION_3, integer(1), ECDSA_WITH_SHA256, name, validity, name, keyInfo, extensions);

  const unusedBits = Buffer.from([0]);
  const signature = element(TAG.bitString, unusedBits, sign('sha256', body, privateKey));

  return {
    cert: new X509Certificate(sequence(body, ECDSA_WITH_SHA256, signature)).toString(),
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
  };
}
