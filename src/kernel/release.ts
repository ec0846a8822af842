import manifest from '../../package.json' with { type: 'json' };

/** This release of Quorate. It is written into results, links and saved worlds. */
export const RELEASE: string = manifest.version;

/** The release of whatever was stored without a version: releases before 0.2.0 wrote none. */
export const UNVERSIONED_RELEASE = '0.1.0';

export function isBefore(release: string, other: string): boolean {
  const others = other.split('.').map(Number);
  const differences = release.split('.').map((part, at) => Number.parseInt(part, 10) - (others[at] ?? 0));
  return (differences.find((difference) => difference !== 0) ?? 0) < 0;
}
