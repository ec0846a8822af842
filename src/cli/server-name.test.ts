import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkName, type Naming, namedUrls, nameWarning } from './server-name';

/** `class` names class.test and 127.0.0.1, `wildcard` *.example.test, and `several` also localhost and example.test. */
function naming(file: string, options: Partial<Naming> = {}): Naming {
  const cert = readFileSync(new URL(`test-certificates/${file}.pem`, import.meta.url));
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
])('the certificate "%s" with %o gives links to %j', (file, options, hosts, warning) => {
  expect(namedUrls(BOUND, naming(file, options))).toEqual(urlsOf(...hosts));
  expect(nameWarning(BOUND, naming(file, options), 'en')).toEqual(warning && expect.stringContaining(warning));
});

test('a name needs no certificate, and may be an IPv6 address', () => {
  expect(namedUrls(['http://192.0.2.7:80/'], { host: '::', name: '2001:db8::7' })).toEqual(['http://[2001:db8::7]/']);
});

test.each([
  ['example.test', 'not valid for example.test, only for: *.example.test'],
  ['a.b.example.test', 'not valid for a.b.example.test'],
  ['class.test', 'not valid for class.test'],
  ['https://lab.example.test', 'takes a host name'],
])('the name %s is refused for a wildcard certificate', (name, message) => {
  expect(() => checkName(naming('wildcard', { name }), 'en')).toThrow(message);
});
