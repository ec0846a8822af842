/** Certificates by which a cluster's nodes and qnetd know each other, made with the tools of both daemons. */
import { bytesOf, textOf } from '../../../../machine/bytes';
import {
  exists,
  FileError,
  makeDirectory,
  readFile,
  removeDirectory,
  removeFileIfThere,
  writeFile,
} from '../../../../machine/files';
import { CLIENT_STORE, hasStore, SERVER_STORE } from '../../../../servers/qnetd/store';
import { LibraryError } from '../errors';
import { error } from '../reports';
import type { RemoteHost } from '../rpc/client';

export const QNETD_CERTUTIL = '/usr/bin/corosync-qnetd-certutil';
export const QNETD_TOOL = '/usr/bin/corosync-qnetd-tool';
const QDEVICE_CERTUTIL = '/usr/sbin/corosync-qdevice-net-certutil';
const INCOMING = '/tmp/pcs-certificate';

export const encode = (text: string) => btoa(String.fromCharCode(...bytesOf(text)));
export const decode = (text: string) => textOf(Uint8Array.from(atob(text.trim()), (letter) => letter.charCodeAt(0)));

/** Ends the command with an error. */
export function give(message: string): never {
  throw new LibraryError([error(message)]);
}

/** Runs a tool as pcs does, which fails in words of its own when it isn't installed. */
export async function runTool(host: RemoteHost, argv: readonly string[]) {
  if (!exists(host.machine, argv[0] as string))
    give(`unable to run command ${argv.join(' ')}: No such file or directory`);
  return host.capture(argv);
}

/** What a failed tool printed, errors first. */
export const said = ({ stdout, stderr }: { stdout: string; stderr: string }) =>
  [stderr, stdout]
    .flatMap((text) => text.split('\n'))
    .filter((line) => line.trim() !== '')
    .join('\n');

export function removeStore(host: RemoteHost, directory: string): void {
  if (!hasStore(host.machine, directory)) return;
  host.transact((machine, world) =>
    removeDirectory(machine, directory, { time: world.epoch + world.now, recursive: true }),
  );
}

/** Recreates a node's certificate database with qnetd's CA certificate. */
export async function setUpClient(host: RemoteHost, authority: string): Promise<void> {
  removeStore(host, CLIENT_STORE);
  const path = `${CLIENT_STORE}/qnetd-cacert.crt`;
  host.transact((machine, world) => {
    const time = world.epoch + world.now;
    makeDirectory(machine, CLIENT_STORE, { time, mode: 0o700, parents: true });
    writeFile(machine, path, authority, { time, mode: 0o644 });
  });
  const result = await runTool(host, [QDEVICE_CERTUTIL, '-i', '-c', path]);
  if (result.status !== 0) give(`Unable to initialize quorum device 'net': ${said(result)}`);
}

/** Hands a text to a tool in a file, as it can't read it otherwise, and reads the file that it says it has made. */
async function withFile(host: RemoteHost, text: string, argv: readonly string[], what: string): Promise<string> {
  host.transact((machine, world) => {
    writeFile(machine, INCOMING, text, { time: world.epoch + world.now, mode: 0o600 });
  });
  const result = await runTool(host, [...argv, '-c', INCOMING]);
  host.transact((machine, world) => removeFileIfThere(machine, INCOMING, world.epoch + world.now));
  if (result.status !== 0) give(`${what}: ${said(result)}`);
  return result.stdout;
}

function storedFile(host: RemoteHost, stdout: string, what: string): string {
  const path = /^Certificate(?: request)? stored in (.+)$/m.exec(stdout)?.[1];
  if (path === undefined) give(`${what}: ${stdout}`);
  try {
    return readFile(host.machine, path);
  } catch (failure) {
    if (!(failure instanceof FileError)) throw failure;
    return give(`${what}: ${path}: ${failure.text}`);
  }
}

function requireStore(host: RemoteHost, directory: string): void {
  if (!hasStore(host.machine, directory)) give("Quorum device 'net' has not been initialized yet");
}

export async function requestCertificate(host: RemoteHost, cluster: string): Promise<string> {
  requireStore(host, CLIENT_STORE);
  const result = await runTool(host, [QDEVICE_CERTUTIL, '-r', '-n', cluster]);
  const what = "Unable to initialize quorum device 'net'";
  if (result.status !== 0) give(`${what}: ${said(result)}`);
  return storedFile(host, result.stdout, what);
}

export async function signRequest(host: RemoteHost, request: string, cluster: string): Promise<string> {
  requireStore(host, SERVER_STORE);
  const what = 'Unable to sign quorum device certificate';
  return storedFile(host, await withFile(host, request, [QNETD_CERTUTIL, '-s', '-n', cluster], what), what);
}

const IMPORT = 'Unable to import quorum device certificate';

/** Takes the signed certificate in and gives it with its key, for the other nodes. */
export async function exportCertificate(host: RemoteHost, certificate: string): Promise<string> {
  requireStore(host, CLIENT_STORE);
  return storedFile(host, await withFile(host, certificate, [QDEVICE_CERTUTIL, '-M'], IMPORT), IMPORT);
}

export async function importCertificate(host: RemoteHost, certificate: string): Promise<void> {
  requireStore(host, CLIENT_STORE);
  await withFile(host, certificate, [QDEVICE_CERTUTIL, '-m'], IMPORT);
}
