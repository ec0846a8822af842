import { errorText, look, normalizePath, volumeAt } from '../../../machine/files';
import type { Process, Program } from '../../../shell/process';
import { syncAll } from '../../../storage/cache';
import { findDevice, isTag } from '../../../storage/devices';
import { readFstab } from '../../../storage/fstab';
import {
  isShare,
  type MountRequest,
  mountComplaint,
  mountTree,
  SHARE_HELPER,
  unmountTree,
} from '../../../storage/mount';
import { isReadOnly } from '../../../storage/mount-options';
import { followMount } from '../../../storage/mount-units';
import { graftAt, isUnder, type Mount, mountTable } from '../../../storage/mounts';
import { type Given, optionList } from '../../kit/options';
import { withOptions } from '../../options';
import { patiently } from './access';
import { badUsage, canonical } from './findmnt';
import { openFiles } from './lsof';

async function fstab(process: Process): Promise<Mount[]> {
  const { entries, unreadable } = readFstab(process.machine);
  for (const line of unreadable)
    await process.stderr.write(`mount: /etc/fstab: parse error at line ${line} -- ignored\n`);
  return entries;
}

const ofType =
  (options: Given) =>
  ({ type }: Mount) =>
    options.values('type').every((list) => list.split(',').includes(type));

async function attach(process: Process, request: MountRequest, options: Given): Promise<number> {
  const { target } = request;
  if (process.credentials.uid !== 0) {
    await process.stderr.write(`mount: ${target}: must be superuser to use mount.\n`);
    return 1;
  }
  if (isShare(request) && !request.options.includes('remount') && look(process.machine, SHARE_HELPER)) {
    const helper = request.type === 'nfs4' ? `${SHARE_HELPER}4` : SHARE_HELPER;
    return process.run([
      helper,
      request.source,
      target,
      options.has('verbose') ? '-vo' : '-o',
      request.options.join(','),
    ]);
  }
  const failure = await patiently(process, (world, machine) => mountTree(world, machine, request));
  if (failure) {
    await process.stderr.write(mountComplaint(process.machine, failure));
    return failure.status;
  }
  process.transact((world, machine) => followMount(world, machine, target));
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

async function attachAll(process: Process, options: Given): Promise<number> {
  const statuses: number[] = [];
  for (const entry of (await fstab(process)).filter(ofType(options))) {
    const words = entry.options.split(',');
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
  'rw: -w, --rw',
  '-B, --bind',
  '-V, --version',
);

/** mount of util-linux */
export const mount: Program = (process) =>
  withOptions(process, MOUNT_OPTIONS, async (options) => {
    if (options.has('version')) {
      await process.stdout.write(
        'mount from util-linux 2.37.4 (libmount 2.37.4: selinux, smack, btrfs, verity, namespaces, assert, debug)\n',
      );
      return 0;
    }
    if (options.has('all')) return attachAll(process, options);
    const tags = (['label', 'uuid'] as const).flatMap((key) =>
      options.values(key).map((value) => `${key.toUpperCase()}=${value}`),
    );
    const [first, second, extra] = [...tags, ...options.operands];
    if (extra !== undefined) return badUsage(process, 'mount');
    if (first === undefined) {
      for (const { source, target, type, options: flags } of mountTable(process.machine).filter(ofType(options))) {
        const label = options.has('labels') && findDevice(process.machine, source)?.signature?.label;
        await process.stdout.write(`${source} on ${target} type ${type} (${flags})${label ? ` [${label}]` : ''}\n`);
      }
      return 0;
    }
    const words = [
      ...options.values('options').flatMap((value) => value.split(',')),
      ...(['ro', 'rw', 'bind'] as const).filter((key) => options.has(key)),
    ];
    const path = normalizePath(first, process.cwd);
    if (second !== undefined) {
      const source = look(process.machine, path) ? path : first;
      return attach(
        process,
        { source, target: normalizePath(second, process.cwd), type: options.value('type') ?? null, options: words },
        options,
      );
    }
    const isMeant = ({ source, target }: Mount) =>
      [source, target].some((word) => canonical(process, word) === canonical(process, first));
    if (words.includes('remount')) {
      const target = mountTable(process.machine).findLast(isMeant)?.target ?? path;
      return attach(process, { source: 'none', target, type: null, options: words }, options);
    }
    const entry = (await fstab(process)).find(isMeant);
    if (entry) return attach(process, { ...entry, options: [...entry.options.split(','), ...words] }, options);
    await process.stderr.write(`mount: ${first}: can't find in /etc/fstab.\n`);
    return 1;
  });

/** umount of util-linux. What the system runs from is busy. */
export const umount: Program = (process) =>
  withOptions(
    process,
    optionList('-a, --all', 'type: -t, --types=VALUE', '-f, --force', '-l, --lazy', '-R, --recursive', '-v, --verbose'),
    async (options) => {
      const latestFirst = (fits: (mount: Mount) => boolean) =>
        mountTable(process.machine)
          .filter(fits)
          .map(({ target }) => target)
          .reverse();
      const withThoseBelow = (operand: string) => {
        const path = canonical(process, operand);
        return [
          ...latestFirst(({ target }) => options.has('recursive') && target !== path && isUnder(target, path)),
          operand,
        ];
      };
      if (options.operands.length === 0 && !options.has('all')) return badUsage(process, 'umount');
      const operands = options.has('all')
        ? latestFirst((each) => ofType(options)(each) && !['proc', 'sysfs', 'devpts'].includes(each.type))
        : options.operands.flatMap(withThoseBelow);
      let status = 0;
      for (const operand of operands) status = (await detach(process, operand, options)) || status;
      return status;
    },
  );

async function detach(process: Process, operand: string, options: Given): Promise<number> {
  const path = canonical(process, operand);
  const target = mountTable(process.machine).findLast(
    (one) => one.target === path || one.source === path || one.source === operand,
  )?.target;
  const fail = async (message: string) => {
    await process.stderr.write(`umount: ${target ?? operand}: ${message}.\n`);
    return 32;
  };
  if (target === undefined) return fail(look(process.machine, path) ? 'not mounted' : 'no mount point specified');
  if (process.credentials.uid !== 0) return fail('must be superuser to unmount');
  const lazy = options.has('lazy');
  if (!lazy && openFiles(process).some((file) => isUnder(file.path, target))) return fail('target is busy');
  if ((await patiently(process, (world, machine) => unmountTree(world, machine, target, { lazy }))) === 'busy')
    return fail('target is busy');
  process.transact((world, machine) => followMount(world, machine, target));
  if (options.has('verbose')) await process.stderr.write(`umount: ${target} unmounted\n`);
  return 0;
}

/** sync of coreutils. Of a disk that refuses it tells only where a file is named. */
export const sync: Program = (process) =>
  withOptions(process, optionList('-d, --data', 'filesystem: -f, --file-system'), async (options) => {
    const missing = options.operands.filter((file) => !look(process.machine, normalizePath(file, process.cwd)));
    await patiently(process, (world, machine) => syncAll(world, machine) || 'blocked');
    let status = 0;
    for (const file of options.operands) {
      const hasFailed =
        volumeAt(process.machine, normalizePath(file, process.cwd))?.failure ||
        !look(process.machine, normalizePath(file, process.cwd));
      if (!hasFailed) continue;
      const isMissing = missing.includes(file);
      await process.stderr.write(
        `sync: error ${isMissing ? 'opening' : 'syncing'} '${file}': ${errorText[isMissing ? 'ENOENT' : 'EIO']}\n`,
      );
      status = 1;
    }
    return status;
  });
