import { notSimulated } from '../../../kernel/support';
import { normalizePath, peekInode } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import { findDevice, isTag } from '../../../storage/devices';
import { readFstab } from '../../../storage/fstab';
import {
  formatMountFailure,
  isShare,
  type MountRequest,
  mountAttempt,
  mountTree,
  SHARE_HELPER,
} from '../../../storage/mount';
import { isReadOnly } from '../../../storage/mount-options';
import { followMount } from '../../../storage/mount-units';
import { graftAt, type Mount, mountTable } from '../../../storage/mounts';
import { failWith, refuse } from '../../kit/errors';
import { harmless, optionList, type ParsedArgs } from '../../kit/options';
import { program } from '../../kit/program';
import { gnu } from '../../options';
import { patiently } from './access';
import { badUsage, canonical } from './findmnt';
import { requestProblem } from './mount-checks';
import { ofType } from './mount-table';

async function fstab(process: Process): Promise<Mount[]> {
  const { entries, unreadable } = readFstab(process.machine);
  for (const line of unreadable)
    await process.stderr.write(`mount: /etc/fstab: parse error at line ${line} -- ignored\n`);
  return entries;
}

/** tmpfs takes the mode and the owner of its root directory from the mount options. */
async function applyOwnership(process: Process, { target, options }: MountRequest): Promise<void> {
  for (const [name, command] of Object.entries({ 'mode=': 'chmod', 'uid=': 'chown', 'gid=': 'chgrp' })) {
    const value = options.findLast((word) => word.startsWith(name))?.slice(name.length);
    if (value) await process.run([command, value, target]);
  }
}

async function attach(process: Process, request: MountRequest, options: ParsedArgs): Promise<number> {
  const { target } = request;
  if (process.credentials.uid !== 0) {
    const isAllowed = readFstab(process.machine).entries.some(
      (entry) => entry.target === target && /\b(users?|owner|group)\b/.test(entry.options),
    );
    const reason = isAllowed ? notSimulated('mounting by an ordinary user') : 'must be superuser to use mount';
    return failWith(process, `mount: ${target}: ${reason}.`);
  }
  if (request.options.some((word) => /^[xX]-mount\.mkdir/.test(word))) await process.run(['mkdir', '-p', target]);
  const problem = requestProblem(process.machine, request);
  if (problem) {
    await process.stderr.write(formatMountFailure(process.machine, problem));
    return problem.status;
  }
  if (isShare(request) && !request.options.includes('remount') && peekInode(process.machine, SHARE_HELPER)) {
    const helper = request.type === 'nfs4' ? `${SHARE_HELPER}4` : SHARE_HELPER;
    return process.run([
      helper,
      request.source,
      target,
      options.has('verbose') ? '-vo' : '-o',
      request.options.join(','),
    ]);
  }
  process.announce(mountAttempt(request));
  const failure = await patiently(process, (world, machine) => mountTree(world, machine, request));
  if (failure) {
    await process.stderr.write(formatMountFailure(process.machine, failure));
    return failure.status;
  }
  process.transact((world, machine) => followMount(world, machine, target));
  if (request.type === 'tmpfs') await applyOwnership(process, request);
  if (
    findDevice(process.machine, request.source) &&
    graftAt(process.machine, target)?.readOnly &&
    !isReadOnly(request.options)
  )
    await process.stderr.write(`mount: ${target}: WARNING: source write-protected, mounted read-only.\n`);
  if (options.has('verbose'))
    await process.stdout.write(`mount: ${mountTable(process.machine).at(-1)?.source} mounted on ${target}.\n`);
  return 0;
}

const typedOptions = (options: ParsedArgs) => [
  ...options.values('options').flatMap((value) => value.split(',')),
  ...['ro', 'rw', 'bind', 'rbind'].filter((key) => options.has(key)),
];

async function attachAll(process: Process, options: ParsedArgs): Promise<number> {
  const statuses: number[] = [];
  for (const entry of (await fstab(process)).filter(ofType(options))) {
    const words = [...entry.options.split(','), ...typedOptions(options)];
    const isMounted = mountTable(process.machine).some(({ target }) => target === entry.target);
    const isAbsent =
      (isTag(entry.source) || entry.source.startsWith('/dev/')) && !findDevice(process.machine, entry.source);
    if (isMounted || entry.type === 'swap' || words.includes('noauto') || (isAbsent && words.includes('nofail')))
      continue;
    statuses.push(await attach(process, { ...entry, options: words }, options));
  }
  return statuses.every((status) => status === 0) ? 0 : statuses.includes(0) ? 64 : 32;
}

const MOUNT_OPTIONS = optionList(
  '-a, --all',
  'type: -t, --types=VALUE',
  '-o, --options=VALUE',
  'labels: -l, --show-labels',
  '-L, --label=VALUE',
  '-U, --uuid=VALUE',
  '-v, --verbose',
  'ro: -r, --read-only',
  'rw: -w, --rw, --read-write',
  '-B, --bind',
  '-R, --rbind',
  '--source=SOURCE',
  '--target=PATH',
  harmless('-n, --no-mtab', '-c, --no-canonicalize'),
  // There is one mount namespace, so propagation has nothing to act on.
  'propagation: --make-shared, --make-slave, --make-private, --make-rshared, --make-rslave, --make-rprivate',
  '-V, --version',
);

/** mount of util-linux */
export const mount = program(gnu(MOUNT_OPTIONS), async (process, options) => {
  if (options.has('version'))
    return process.stdout.write(
      'mount from util-linux 2.37.4 (libmount 2.37.4: selinux, smack, btrfs, verity, namespaces, assert, debug)\n',
    );
  if (options.has('all')) return attachAll(process, options);
  const tags = (['label', 'uuid'] as const).flatMap((key) =>
    options.values(key).map((value) => `${key.toUpperCase()}=${value}`),
  );
  const [first, second, extra] = [
    ...tags,
    ...options.values('source'),
    ...options.operands,
    ...options.values('target'),
  ];
  if (extra !== undefined) return badUsage(process, 'mount');
  if (first === undefined) {
    for (const { source, target, type, options: flags } of mountTable(process.machine).filter(ofType(options))) {
      const label = options.has('labels') && findDevice(process.machine, source)?.signature?.label;
      await process.stdout.write(`${source} on ${target} type ${type} (${flags})${label ? ` [${label}]` : ''}\n`);
    }
    return 0;
  }
  const words = typedOptions(options);
  const path = normalizePath(first, process.cwd);
  if (second !== undefined) {
    const source = peekInode(process.machine, path) ? path : first;
    return attach(
      process,
      { source, target: normalizePath(second, process.cwd), type: options.value('type') ?? null, options: words },
      options,
    );
  }
  const isMeant = ({ source, target }: Mount) =>
    [source, target].some((word) => canonical(process, word) === canonical(process, first));
  if (options.has('propagation')) {
    if (mountTable(process.machine).some(isMeant)) return 0;
    refuse(`mount: ${path}: not mount point or bad option.`, 32);
  }
  if (words.includes('remount')) {
    const target = mountTable(process.machine).findLast(isMeant)?.target ?? path;
    return attach(process, { source: 'none', target, type: null, options: words }, options);
  }
  const entry = (await fstab(process)).find(isMeant);
  if (entry) return attach(process, { ...entry, options: [...entry.options.split(','), ...words] }, options);
  refuse(`mount: ${first}: can't find in /etc/fstab.`);
});
