import { expect, test } from 'vitest';
import { certifiedUrls, readCertificate } from './certificate';

/** For class.test and 127.0.0.1. */
const CERTIFICATE = `-----BEGIN CERTIFICATE-----
MIIBmzCCAUKgAwIBAgIUNbsLGt4VyrpNjqnRID/aSyqoHAswCgYIKoZIzj0EAwIw
FTETMBEGA1UEAwwKY2xhc3MudGVzdDAeFw0yNzAxMDIxNzA2MTFaFw0yNzAyMDEx
NzA2MTFaMBUxEzARBgNVBAMMCmNsYXNzLnRlc3QwWTATBgcqhkjOPQIBBggqhkjO
PQMBBwNCAASVMlV5NHNClXQnIVTIXUyCMdoHYmhxhh9nE3Nr2OjS7x0ZeuAZAR0P
lIgObEraD89aEYg5Ql6ZT105An3ECgZio3AwbjAdBgNVHQ4EFgQU7Bg66FRymgvl
wVmNaXpCN1SPGXQwHwYDVR0jBBgwFoAU7Bg66FRymgvlwVmNaXpCN1SPGXQwDwYD
VR0TAQH/BAUwAwEB/zAbBgNVHREEFDASggpjbGFzcy50ZXN0hwR/AAABMAoGCCqG
SM49BAMCA0cAMEQCIE/0vGDhTyOuJUR9DuU7ezNB5n3blBUFodhUE8fc9VagAiB0
Zn7BkvZnEaQKi0NiP3wyGijhmtD9mfrim6sZYMDAww==
-----END CERTIFICATE-----`;

test('links keep an address that the certificate names, and otherwise get its host name', () => {
  const urls = ['127.0.0.1', '192.0.2.7', '192.0.2.8'].map((address) => `https://${address}:4173/`);
  expect(certifiedUrls(urls, { cert: Buffer.from(CERTIFICATE), key: Buffer.alloc(0) })).toEqual([
    'https://127.0.0.1:4173/',
    'https://class.test:4173/',
  ]);
});

test.each([
  [{ cert: 'package.json' }, '--cert and --key together'],
  [{ cert: 'missing.pem', key: 'missing.key' }, 'ENOENT'],
  [{ cert: 'package.json', key: 'package.json' }, 'as a PEM certificate'],
])('%o is refused', (options, message) => {
  expect(() => readCertificate(options)).toThrow(message);
});
