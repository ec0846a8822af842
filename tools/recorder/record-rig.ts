// `npm run record:rig`: installs what the computer lacks, and builds the nodes' system from nothing.
import { execFileSync } from 'node:child_process';
import { runCommand } from './command-line';
import { ensureImage, type ImageName, isImage, missingPackages, removeImage } from './images';

const USAGE = 'npm run record:rig -- labs|kernels|course|current|guests…';

function imageNamed(name: string): ImageName {
  if (!isImage(name)) throw new Error(`There is no system "${name}". Usage: ${USAGE}`);
  return name;
}

function install(packages: readonly string[]): void {
  execFileSync('apt-get', ['update'], { stdio: 'inherit' });
  execFileSync('apt-get', ['install', '--yes', '--no-install-recommends', ...packages], { stdio: 'inherit' });
}

await runCommand(USAGE, async (names) => {
  for (const image of names.map(imageNamed)) {
    const missing = missingPackages(image);
    if (missing.length > 0) install(missing);

    removeImage(image);
    console.log(`Built ${await ensureImage(image)}`);
  }
});
