/** `pcs qdevice`: the quorum device provider on this machine, corosync-qnetd. */
import { bytesOf, textOf } from '../../../../machine/bytes';
import { CLIENT_STORE, hasStore, SERVER_STORE } from '../../../../servers/qnetd/store';
import type { Pcs } from '../context';
import { overridable, quoteList } from '../reports';
import { command, PcsUsageError, type Router, type Run } from '../router';
import { RemoteHost } from '../rpc/client';
import { badValue } from '../validate';
import { type CertificateStep, certify, removeStore, requireStore } from './certificates';
import { fail, runTool, said } from './tools';

const SERVICE = 'corosync-qnetd';
/** The exit status of its tool when it doesn't run. */
const NO_DAEMON = 3;

const here = (pcs: Pcs) => new RemoteHost('', pcs.process.machineName, pcs.process);

/** A part of a command. Each ends the command if it fails. */
type Step = (pcs: Pcs) => Promise<void> | void;

/** A command that takes a model's name, and goes through its steps. */
function sequence(...steps: Step[]) {
  return async (pcs: Pcs, [model, ...rest]: string[]): Promise<void> => {
    if (model === undefined || rest.length > 0) throw new PcsUsageError();
    if (model !== 'net') fail(badValue('model', model, ['net']).message);
    for (const step of steps) await step(pcs);
  };
}

/** What the daemon's tool prints; nothing if there is no daemon to ask. */
async function query(pcs: Pcs, ...options: string[]): Promise<string> {
  const result = await runTool(here(pcs), ['/usr/bin/corosync-qnetd-tool', ...options]);
  if (![0, NO_DAEMON].includes(result.status)) fail(`Unable to get status of quorum device 'net': ${said(result)}`);
  return result.stdout;
}

/** `pcs qdevice status` and `pcs status qdevice`. */
export function providerStatus(pcs: Pcs, args: string[]): Promise<void> {
  return sequence(() => printStatus(pcs, args[1]))(pcs, args.toSpliced(1, 1));
}

async function printStatus(pcs: Pcs, cluster: string | undefined): Promise<void> {
  const verbose = pcs.options.has('--full') ? ['-v'] : [];
  const state = (await query(pcs, '-s', ...verbose)) || fail("Quorum device 'net' is not running");
  const clusters = await query(pcs, '-l', ...verbose, ...(cluster ? ['-c', cluster] : []));
  pcs.raw(`${state}${clusters}\n`);
}

async function systemctl(pcs: Pcs, verb: 'start' | 'stop' | 'enable' | 'disable'): Promise<void> {
  await pcs.flush();
  const result = await pcs.process.capture(['systemctl', verb, SERVICE]);
  if (result.status !== 0) fail(`Unable to ${verb} ${SERVICE}: ${result.stderr.trimEnd()}`);
}

async function start(pcs: Pcs): Promise<void> {
  pcs.note('Starting quorum device...');
  await systemctl(pcs, 'start');
  pcs.note('quorum device started');
}

async function stop(pcs: Pcs): Promise<void> {
  pcs.note('Stopping quorum device...');
  await systemctl(pcs, 'stop');
  pcs.note('quorum device stopped');
}

async function enable(pcs: Pcs): Promise<void> {
  await systemctl(pcs, 'enable');
  pcs.note('quorum device enabled');
}

async function disable(pcs: Pcs): Promise<void> {
  await systemctl(pcs, 'disable');
  pcs.note('quorum device disabled');
}

async function initialize(pcs: Pcs): Promise<void> {
  if (hasStore(pcs.process.machine, SERVER_STORE)) fail("Quorum device 'net' has been already initialized");
  await certify(here(pcs), 'createAuthority');
  pcs.note("Quorum device 'net' initialized");
  if (pcs.options.has('--enable')) await enable(pcs);
  if (pcs.options.has('--start')) await start(pcs);
}

function setup(pcs: Pcs, [keyword, ...rest]: string[]): Promise<void> {
  if (keyword !== 'model') throw new PcsUsageError();
  return sequence(initialize)(pcs, rest);
}

/** Connected clusters would lose a vote, so it takes --force to go on. */
async function protectClients(pcs: Pcs): Promise<void> {
  const clusters = (await query(pcs, '-l')).match(/(?<=^Cluster ").*(?=":$)/gm);
  if (!clusters) return;
  const message = `Quorum device is currently being used by cluster(s): ${quoteList(clusters)}`;
  pcs.stopOnErrors(overridable(message, pcs.options.force));
}

function erase(pcs: Pcs): void {
  removeStore(here(pcs), SERVER_STORE);
  pcs.note("Quorum device 'net' configuration files removed");
}

async function kill(pcs: Pcs): Promise<void> {
  await pcs.process.capture(['systemctl', 'kill', '--signal=KILL', SERVICE]);
  pcs.note('quorum device killed');
}

/** A step of the certificates' exchange as pcsd calls it, with documents in base64. `name` is its input's in errors. */
function forPcsd(step: CertificateStep, name: string): Run {
  return async (pcs, args) => {
    if (args.length > 0) throw new PcsUsageError();
    const input = await pcs.process.stdin.readAll();
    const document =
      fromBase64(input) ??
      fail(badValue(name, `b'${input.replaceAll('\n', '\\n')}'`, ['base64 encoded certificate']).message);
    const result = await certify(here(pcs), step, { document, cluster: pcs.options.value('--name') });
    if (result !== '') pcs.print(bytesOf(result).toBase64());
  };
}

function fromBase64(text: string): string | null {
  const digits = text.replace(/[^A-Za-z\d+/=]/g, '');
  if (digits.length % 4 !== 0 || !/^[^=]*={0,2}$/.test(digits)) return null;
  return textOf(Uint8Array.fromBase64(digits));
}

export const qdevice: Router = {
  commands: {
    status: command('--full', providerStatus),
    setup: command('--enable --start', setup),
    destroy: command('--force', sequence(protectClients, stop, disable, erase)),
    start: command(
      '',
      sequence((pcs) => requireStore(here(pcs), SERVER_STORE), start),
    ),
    stop: command('--force', sequence(protectClients, stop)),
    kill: command('', sequence(kill)),
    enable: command('', sequence(enable)),
    disable: command('', sequence(disable)),
    'sign-net-cert-request': command('--name', forPcsd('sign', 'qnetd certificate request')),
    'net-client': {
      commands: {
        setup: command('', forPcsd('trustAuthority', 'qnetd CA certificate')),
        'import-certificate': command('', forPcsd('install', 'qnetd client certificate')),
        destroy: command('', (pcs, args) => {
          if (args.length > 0) throw new PcsUsageError();
          removeStore(here(pcs), CLIENT_STORE);
        }),
      },
    },
  },
};
