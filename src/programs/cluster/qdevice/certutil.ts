/** The scripts that make the daemons' certificate databases: corosync-qnetd-certutil, corosync-qdevice-net-certutil. */
import { exists, FileError, lookup, makeDirectory, readFile, readFileIfThere, writeFile } from '../../../machine/files';
import {
  CA,
  CLIENT_CERTIFICATE,
  CLIENT_STORE,
  encodeStore,
  hasStore,
  readStore,
  SERVER_CERTIFICATE,
  SERVER_STORE,
  type Store,
  signedBy,
} from '../../../servers/qnetd/store';
import type { Process, Program } from '../../../shell/process';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { randomPem } from '../pcs/rpc/certificate';

/** What a script says as it goes on, and how it ends. */
class Script {
  #status = 0;

  constructor(readonly process: Process) {}

  get status(): number {
    return this.#status;
  }

  say(text: string): Promise<void> {
    return this.process.stdout.write(`${text}\n`);
  }

  complain(text: string): Promise<void> {
    return this.process.stderr.write(`${text}\n`);
  }

  async fail(text: string, status: number): Promise<number> {
    await this.complain(text);
    this.#status = status;
    return status;
  }
}

interface Request {
  readonly operation: string | null;
  readonly certificate: string;
  readonly cluster: string;
}

/** Reads letters as bash's getopts does; a number is the exit status of a wrong call. */
async function read(script: Script, operations: string, values: string): Promise<Request | number> {
  const request = { operation: null as string | null, certificate: '', cluster: '' };
  const words = script.process.argv.slice(1);
  while (words[0]?.startsWith('-') && words[0] !== '-') {
    const [, ...rest] = words.shift() as string;
    while (rest.length > 0) {
      const letter = rest.shift() as string;
      if (operations.includes(letter)) request.operation = letter;
      else if (letter === 'h') return 0;
      else if (values.includes(letter)) {
        const value = rest.length > 0 ? rest.splice(0).join('') : words.shift();
        if (value === undefined) return script.fail(`Option -${letter} requires an argument.`, 1);
        if (letter === 'c') request.certificate = value;
        else request.cluster = value;
      } else if (letter !== 'G') return script.fail(`Invalid option: -${letter}`, 1);
    }
  }
  return request;
}

/** A file's text, or null where it isn't one that can be read. */
function certificateText(process: Process, path: string): string | null {
  if (path === '') return null;
  const absolute = path.startsWith('/') ? path : `${process.cwd}/${path}`;
  try {
    return readFile(process.machine, absolute, process.credentials);
  } catch (error) {
    if (error instanceof FileError) return null;
    throw error;
  }
}

/** Writes into a database's directory, with the owner of the daemon's configuration. */
function put(world: World, machine: Machine, directory: string, files: Readonly<Record<string, string>>): void {
  const time = world.epoch + world.now;
  const { uid = 0, gid = 0 } = lookup(machine, directory.replace(/\/(net\/)?nssdb$/, '')) ?? {};
  const owner = { uid, gid, time };
  if (!exists(machine, directory)) makeDirectory(machine, directory, { ...owner, mode: 0o770, parents: true });
  for (const [name, text] of Object.entries(files))
    writeFile(machine, `${directory}/${name}`, text, { ...owner, mode: name.endsWith('.crt') ? 0o644 : 0o660 });
}

const putStore = (world: World, machine: Machine, directory: string, store: Store) =>
  put(world, machine, directory, { 'cert9.db': encodeStore(store) });

async function newDatabase(script: Script, directory: string): Promise<void> {
  if (!exists(script.process.machine, directory)) await script.say(`Creating ${directory}`);
  await script.say('Creating new key and cert db');
  await script.complain('password file contains no data');
  await script.say(`Creating new noise file ${directory}/noise.txt`);
}

const EMPTY = {
  'key4.db': 'SQLite format 3\0',
  'pkcs11.txt': 'library=\nname=NSS Internal PKCS #11 Module\n',
  'pwdfile.txt': '',
};
const noise = (world: World) => randomPem(world, 'X', 30).split('\n')[1] ?? '';

/** What `certutil -S` and `-R` print while they make a key. */
const KEY = '\n\nGenerating key.  This may take a few moments...\n';
/** What making the keys takes, in ms. */
const KEY_MS = 250;
const CERTIFICATE_BYTES = 730;

const QNETD_USAGE = `[-i|-s] [-c certificate] [-G] [-n cluster_name]

 -i                  Initialize QNetd CA and generate server certificate
 -s                  Sign cluster certificate (needs cluster certificate)
 -c certificate      CRQ certificate file name
 -G                  Do not set group write bit for new files
 -n cluster_name     Name of cluster (for -s operation)
`;

export const qnetdCertutil: Program = async (process) => {
  const script = new Script(process);
  const request = await read(script, 'is', 'cn');
  if (typeof request === 'number' && script.status !== 0) return request;
  if (typeof request === 'number' || request.operation === null) {
    await process.stdout.write(`${process.argv[0]}: ${QNETD_USAGE}`);
    return 0;
  }
  return request.operation === 'i' ? makeAuthority(script) : sign(script, request);
};

async function makeAuthority(script: Script): Promise<number> {
  const { process } = script;
  if (hasStore(process.machine, SERVER_STORE)) {
    return script.fail(`Certificate database (${SERVER_STORE}) already exists. Delete it to initialize new db`, 1);
  }
  await newDatabase(script, SERVER_STORE);
  await script.say('Creating new CA');
  await script.complain(KEY);
  await script.say('Is this a CA certificate [y/N]?');
  await script.say(
    'Enter the path length constraint, enter to skip [<0 for unlimited path]: > Is this a critical extension [y/N]?',
  );
  await process.sleep(2 * KEY_MS);
  await script.complain(`${KEY}\nNotice: Trust flag u is set automatically if the private key is present.`);
  const exported = `${SERVER_STORE}/qnetd-cacert.crt`;
  process.transact((world, machine) => {
    const authority = randomPem(world, 'CERTIFICATE', CERTIFICATE_BYTES);
    const own = randomPem(world, 'CERTIFICATE', CERTIFICATE_BYTES);
    put(world, machine, SERVER_STORE, {
      ...EMPTY,
      'noise.txt': `${noise(world)}\n`,
      'serial.txt': '102\n',
      'qnetd-cacert.crt': authority,
    });
    putStore(world, machine, SERVER_STORE, { [CA]: authority, [SERVER_CERTIFICATE]: own });
  });
  await script.say(`QNetd CA certificate is exported as ${exported}`);
  return 0;
}

async function sign(script: Script, { certificate, cluster }: Request): Promise<number> {
  const { process } = script;
  const request = certificateText(process, certificate);
  if (request === null) return script.fail(`Can't open certificate file ${certificate}`, 2);
  if (cluster === '') return script.fail('You have to specify cluster name', 2);
  const authority = readStore(process.machine, SERVER_STORE)[CA];
  if (authority === undefined) {
    return script.fail(`Certificate database doesn't exists. Use ${process.argv[0]} -i to create it`, 1);
  }
  await script.say('Signing cluster certificate');
  const name = `cluster-${cluster}.crt`;
  process.transact((world, machine) => {
    const serial = Number(readFileIfThere(machine, `${SERVER_STORE}/serial.txt`) ?? 100) + 1;
    put(world, machine, SERVER_STORE, { [name]: signedBy(request, authority), 'serial.txt': `${serial}\n` });
  });
  await script.say(`Certificate stored in ${SERVER_STORE}/${name}`);
  return 0;
}

const NODE_REQUEST = 'qdevice-net-node.crq';
const NODE_EXPORT = 'qdevice-net-node.p12';

function qdeviceUsage(name: string): string {
  return `${name}: [-i|-m|-M|-r|-s|-Q] [-c certificate] [-n cluster_name]

 -i      Initialize node CA. Needs CA certificate from server
 -m      Import cluster certificate on node (needs pk12 certificate)
 -r      Generate cluster certificate request
 -M      Import signed cluster certificate and export certificate with key to pk12 file
 -Q      Quick start. Uses ssh/scp to initialze both qnetd and nodes.

 -c certificate      Ether CA, CRQ, CRT or pk12 certificate (operation dependant)
 -n cluster_name     Name of cluster (for -r and -s operations)
`;
}

export const qdeviceCertutil: Program = async (process) => {
  const script = new Script(process);
  const request = await read(script, 'imMr', 'cn');
  if (typeof request === 'number' && script.status !== 0) return request;
  if (typeof request === 'number' || request.operation === null) {
    await process.stdout.write(qdeviceUsage(process.argv[0] ?? ''));
    return 0;
  }
  const { operation, certificate, cluster } = request;
  const text = certificateText(process, certificate);
  if (operation !== 'r' && text === null) return script.fail(`Can't open certificate file ${certificate}`, 2);
  if (operation === 'r' && cluster === '') return script.fail('You have to specify cluster name', 2);
  if (operation === 'i') return importAuthority(script, text ?? '');
  if (!hasStore(process.machine, CLIENT_STORE)) {
    return script.fail(`Certificate database doesn't exists. Use ${process.argv[0]} -i to create it`, 1);
  }
  if (operation === 'r') return requestCertificate(script, cluster);
  return operation === 'M' ? importSigned(script, text ?? '') : importExported(script, text ?? '');
};

async function importAuthority(script: Script, authority: string): Promise<number> {
  const { process } = script;
  if (hasStore(process.machine, CLIENT_STORE)) {
    return script.fail('Certificate database already exists. Delete it to continue', 1);
  }
  await newDatabase(script, CLIENT_STORE);
  await script.say('Importing CA');
  process.transact((world, machine) => {
    put(world, machine, CLIENT_STORE, { ...EMPTY, 'noise.txt': `${noise(world)}\n` });
    putStore(world, machine, CLIENT_STORE, { [CA]: authority });
  });
  return 0;
}

async function requestCertificate(script: Script, cluster: string): Promise<number> {
  const { process } = script;
  await script.say('Creating new certificate request');
  await script.complain(KEY);
  await process.sleep(KEY_MS);
  process.transact((world, machine) => {
    const request = `CN=${cluster}\n${randomPem(world, 'NEW CERTIFICATE REQUEST', CERTIFICATE_BYTES)}`;
    put(world, machine, CLIENT_STORE, { [NODE_REQUEST]: request });
  });
  await script.say(`Certificate request stored in ${CLIENT_STORE}/${NODE_REQUEST}`);
  return 0;
}

const keep = (process: Process, certificate: string) =>
  process.transact((world, machine) => {
    const store = readStore(machine, CLIENT_STORE);
    putStore(world, machine, CLIENT_STORE, { ...store, [CLIENT_CERTIFICATE]: certificate });
  });

async function importSigned(script: Script, certificate: string): Promise<number> {
  const { process } = script;
  await script.say('Importing signed cluster certificate');
  await script.complain('Notice: Trust flag u is set automatically if the private key is present.');
  keep(process, certificate);
  process.transact((world, machine) => put(world, machine, CLIENT_STORE, { [NODE_EXPORT]: certificate }));
  await script.say('pk12util: PKCS12 EXPORT SUCCESSFUL');
  await script.say(`Certificate stored in ${CLIENT_STORE}/${NODE_EXPORT}`);
  return 0;
}

async function importExported(script: Script, certificate: string): Promise<number> {
  await script.say('Importing cluster certificate and key');
  keep(script.process, certificate);
  await script.say('pk12util: PKCS12 IMPORT SUCCESSFUL');
  return 0;
}
