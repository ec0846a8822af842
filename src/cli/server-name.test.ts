import { expect, test } from 'vitest';
import { checkName, instructorUrl, type Naming, namedUrls, nameWarning } from './server-name';
import { selfSigned } from './testing';

const HOSTS: Record<string, string[]> = {
  class: ['class.test', '127.0.0.1'],
  wildcard: ['*.example.test'],
  several: ['localhost', '*.example.test', 'example.test'],
};

function naming(kind: string, options: Partial<Naming> = {}): Naming {
  const cert = Buffer.from(selfSigned(...(HOSTS[kind] ?? [])).cert);
  return { host: '0.0.0.0', certificate: { cert, key: Buffer.alloc(0) }, ...options };
}

const urlsOf = (...hosts: string[]) => hosts.map((host) => `https://${host}:4173/`);
const BOUND = urlsOf('127.0.0.1', '192.0.2.7', '192.0.2.8');

test.each([
  ['class', {}, ['127.0.0.1', 'class.test'], undefined],
  ['wildcard', { name: 'lab.example.test' }, ['lab.example.test'], undefined],
  ['wildcard', { host: 'lab.example.test' }, ['lab.example.test'], undefined],
  ['wildcard', {}, ['127.0.0.1', '192.0.2.7', '192.0.2.8'], 'is not valid for 192.0.2.8'],
  ['several', {}, ['localhost', 'example.test'], 'The links use example.test'],
  ['several', { host: 'localhost' }, ['localhost'], undefined],
])('the certificate "%s" with %o gives links to %j', (kind, options, hosts, warning) => {
  expect(namedUrls(BOUND, naming(kind, options))).toEqual(urlsOf(...hosts));
  expect(nameWarning(BOUND, naming(kind, options), 'en')).toEqual(warning && expect.stringContaining(warning));
});

test('a name needs no certificate, and may be an IPv6 address', () => {
  expect(namedUrls(['http://192.0.2.7:80/'], { host: '::', name: '2001:db8::7' })).toEqual(['http://[2001:db8::7]/']);
});

test.each([
  ['example.test', 'not valid for example.test, only for: *.example.test'],
  ['a.b.example.test', 'not valid for a.b.example.test'],
  ['class.test', 'not valid for class.test'],
  ['https://lab.example.test', 'takes a host name'],
  ['192.0.2.300', 'takes a host name'],
])('the name %s is refused for a wildcard certificate', (name, message) => {
  expect(() => checkName(naming('wildcard', { name }), 'en')).toThrow(message);
});

test("the instructor's secret leaves loopback only for HTTPS", () => {
  const name = 'lab.example.test';

  expect(instructorUrl('http://127.0.0.1:4173/', { host: '0.0.0.0', name })).toBe('http://127.0.0.1:4173/');
  expect(instructorUrl('http://192.0.2.7:4173/', { host: '192.0.2.7', name })).toBe('http://lab.example.test:4173/');
  expect(instructorUrl('https://127.0.0.1:4173/', naming('wildcard', { name }))).toBe('https://lab.example.test:4173/');
});

test('plain HTTP may listen on an address with a zone, which no URL can hold', () => {
  expect(nameWarning(['http://[fe80::1%eth0]:4173/'], { host: 'fe80::1%eth0' }, 'en')).toBeUndefined();
});
