// Random work on one file system that has one writer at a time. `npm run fuzz -- storage` does the like on whole machines.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { linkFile, removeFile, rename, writeFile } from '../machine/files';
import { runFor } from '../machine/testing';
import type { Machine } from '../world/machine';
import { fsync } from './fsync';
import { unmountTree } from './mount';
import { setMountTable } from './mounts';
import { breakDisk, mountDisk, putFile, sharedMount } from './testing';

type Node = 'node1' | 'node2';

/** What the program knows of one inode. `synced` is the data that it was promised, and has not given up since. */
interface File {
  content: string;
  synced: string;
}

const NAMES = ['a', 'b', 'c', 'dir/a', 'dir/b'];

const pathOf = (name: string) => `/mnt/${name}`;

class Site {
  readonly mount: ReturnType<typeof sharedMount>;
  owner: Node = 'node1';
  files = new Map<string, File>();
  count = 0;
  /** How many files with synced data the takeovers have checked. */
  checked = 0;

  constructor(type: string) {
    this.mount = sharedMount(type);
    this.mount.on('node2', ({ world, machine }) => unmountTree(world, machine, '/mnt'));
    this.mount.write('node1', 'dir/first');
    this.mount.sync('node1');
  }

  change(act: (machine: Machine, options: { time: number }) => unknown): void {
    runFor(this.mount.kernel, 10);
    this.mount.on(this.owner, ({ world, machine }) => void act(machine, { time: world.now }));
  }

  write(name: string, append: boolean): void {
    const text = `<${++this.count}>`;
    const file = this.files.get(name) ?? { content: '', synced: '' };
    Object.assign(file, append ? { content: file.content + text } : { content: text, synced: '' });
    this.files.set(name, file);
    this.change((machine, options) => writeFile(machine, pathOf(name), text, { ...options, append }));
  }

  promiseAll(): void {
    for (const file of this.files.values()) file.synced = file.content;
  }

  /** The owner loses its memory, and the other node mounts the disk. */
  takeOver(beforePowerCut: (old: Node) => void = () => {}): void {
    const { on, read } = this.mount;
    const old = this.owner;
    this.owner = old === 'node1' ? 'node2' : 'node1';
    beforePowerCut(old);
    on(old, ({ machine }) => {
      Object.assign(machine, { volumes: {}, mounts: [] });
      setMountTable(machine, [], 0);
    });
    if (!this.mount.kernel.world.machines[this.owner]?.volumes?.vdb) on(this.owner, (disk) => mountDisk(disk));

    // A rename that nothing has synced may be undone, so the data counts under any name.
    const found = NAMES.map((name) => read(this.owner, name));
    for (const { synced } of [...this.files.values()].filter((file) => file.synced !== '')) {
      expect(found.filter((content) => content?.startsWith(synced))).not.toEqual([]);
      this.checked++;
    }

    // Every text is unique, so equal contents are hard links. Empty files may be too, and are removed.
    const inodes = new Map<string, File>();
    this.files = new Map();
    for (const [at, name] of NAMES.entries()) {
      const content = found[at];
      if (content === '') this.change((machine, options) => removeFile(machine, pathOf(name), options));
      if (!content) continue;

      inodes.set(content, inodes.get(content) ?? { content, synced: content });
      this.files.set(name, inodes.get(content) as File);
    }
  }
}

const ACTIONS = {
  overwrite: (site, name) => site.write(name, false),
  append: (site, name) => site.write(name, true),
  remove(site, name) {
    if (site.files.delete(name)) site.change((machine, options) => removeFile(machine, pathOf(name), options));
  },
  move(site, from, to) {
    const file = site.files.get(from);
    if (!file || file === site.files.get(to)) return;

    site.files.delete(from);
    site.files.set(to, file);
    site.change((machine, options) => rename(machine, pathOf(from), pathOf(to), options));
  },
  link(site, from, to) {
    const file = site.files.get(from);
    if (!file || site.files.has(to)) return;

    site.files.set(to, file);
    site.change((machine, options) => linkFile(machine, pathOf(from), pathOf(to), options));
  },
  fsync(site, name) {
    const file = site.files.get(name);
    if (!file) return;

    site.mount.on(site.owner, ({ world, machine }) => fsync(world, machine, pathOf(name)));
    file.synced = file.content;
  },
  sync(site) {
    site.mount.sync(site.owner);
    site.promiseAll();
  },
  pause: (site) => runFor(site.mount.kernel, 6000),
  wait(site) {
    runFor(site.mount.kernel, 66_000);
    site.promiseAll();
  },
  powerCut: (site) => site.takeOver(),
  /** The old owner loses only the disk, and goes on writing after the takeover. */
  fence(site, name) {
    const { kernel, on, sync } = site.mount;
    site.takeOver((old) => {
      const { backing } = kernel.world.machines[old]!.devices!.vdb!;
      on(old, (disk) => void breakDisk(disk, 'EIO'));
      on(site.owner, (disk) => mountDisk(disk));
      on(old, (disk) => void putFile(disk, pathOf(name), 'late'));
      sync(old);
      on(old, ({ device }) => void Object.assign(device, { backing }));
    });
  },
} satisfies Record<string, (site: Site, name: string, other: string) => unknown>;

const kinds = Object.keys(ACTIONS) as (keyof typeof ACTIONS)[];
const name = fc.constantFrom(...NAMES);
const action = fc.oneof(fc.constantFrom(...kinds), fc.constantFrom(...(['append', 'fsync', 'move'] as const)));
const schedules = fc.array(fc.tuple(action, name, name), { minLength: 10, maxLength: 40, size: 'max' });

test.each(['xfs', 'ext4'])(
  'with one writer or working fencing, synced data on %s survives every power cut',
  async (type) => {
    let checked = 0;
    const play = fc.property(schedules, (steps) => {
      const site = new Site(type);
      for (const [kind, first, second] of steps) ACTIONS[kind](site, first, second);
      site.takeOver();
      checked += site.checked;
    });

    await fc.assert(play, { seed: 1, numRuns: 200 });
    expect(checked).toBeGreaterThan(200);
  },
);
