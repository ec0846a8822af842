// The Debian systems that real machines boot from, and the programs that building and booting them takes.
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { SYSTEM_PATH } from './processes';
import { runInSandbox } from './sandbox';

export const RECORDER_FOLDER = resolve(process.env.QUORATE_RECORDER_DIR || '/var/cache/quorate-recorder');

const CONTAINER = {
  script: 'cluster/build-root.sh',
  packagesByProgram: {
    mmdebstrap: 'mmdebstrap',
    'systemd-nspawn': 'systemd-container',
    nft: 'nftables',
    ip: 'iproute2',
  },
};
const GUEST = {
  script: 'vm/build-guest.sh',
  packagesByProgram: { mmdebstrap: 'mmdebstrap', 'qemu-system-x86_64': 'qemu-system-x86', 'mkfs.ext4': 'e2fsprogs' },
};
const IMAGES = {
  guests: {
    script: 'cluster/build-guests-root.sh',
    packagesByProgram: { ...CONTAINER.packagesByProgram, bindfs: 'bindfs' },
    variant: 'guests',
  },
  kernels: {
    script: 'vm/build-node.sh',
    packagesByProgram: {
      mmdebstrap: 'mmdebstrap',
      patchelf: 'patchelf',
      'mkfs.ext4': 'e2fsprogs',
      nft: 'nftables',
      ip: 'iproute2',
    },
    variant: 'kernels',
  },
  course: { ...CONTAINER, variant: 'bookworm' },
  labs: {
    script: 'cluster/build-labs-root.sh',
    packagesByProgram: { ...CONTAINER.packagesByProgram, patchelf: 'patchelf', cc: 'gcc' },
    variant: 'labs',
  },
  current: { ...CONTAINER, variant: 'trixie' },
  agents: { ...GUEST, variant: 'agents' },
  daemons: { ...GUEST, variant: 'daemons' },
  hosts: { ...GUEST, variant: 'hosts' },
  san: { ...GUEST, variant: 'san' },
  sweep: { ...GUEST, variant: 'sweep' },
};

export type ImageName = keyof typeof IMAGES;

export const isImage = (name: string): name is ImageName => Object.hasOwn(IMAGES, name);

/** The packages that the computer lacks for an image. */
export function missingPackages(image: ImageName): string[] {
  if (process.platform !== 'linux' || process.getuid?.() !== 0) throw new Error('Recording needs root on Debian.');

  const isInstalled = (program: string) => SYSTEM_PATH.split(':').some((folder) => existsSync(join(folder, program)));
  const needed = Object.entries(IMAGES[image].packagesByProgram);
  return needed.flatMap(([program, name]) => (isInstalled(program) ? [] : name));
}

export function checkHost(image: ImageName): void {
  const missing = missingPackages(image);
  if (missing.length > 0) throw new Error(`Recording needs more packages: apt-get install ${missing.join(' ')}`);
}

export const removeImage = (image: ImageName): void =>
  rmSync(join(RECORDER_FOLDER, IMAGES[image].variant), { recursive: true, force: true });

/** The folder of an image, which is built at its first use. */
export async function ensureImage(image: ImageName): Promise<string> {
  const { script, variant } = IMAGES[image];
  const folder = join(RECORDER_FOLDER, variant);
  if (existsSync(folder)) return folder;

  console.log(`Building ${folder}. This is done once, and takes several minutes.`);
  // An image has well-known passwords and setuid programs, so other users are kept out.
  mkdirSync(RECORDER_FOLDER, { recursive: true, mode: 0o700 });
  const scratch = mkdtempSync(join(RECORDER_FOLDER, 'build-'));
  const unfinished = join(scratch, variant);
  await runInSandbox(['bash', fileURLToPath(new URL(script, import.meta.url)), variant, unfinished], {
    hasUplink: true,
    failure: `Could not build ${folder}.`,
    onSuccess: () => {
      // Another recording may have built it meanwhile.
      if (!existsSync(folder)) renameSync(unfinished, folder);
    },
    cleanUp: () => rmSync(scratch, { recursive: true }),
  });
  return folder;
}
