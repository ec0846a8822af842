/** Sets of the host's processors, as libvirt writes them. */

export const upTo = (count: number): number[] => Array.from({ length: count }, (_, number) => number);

/** Those of the first `count` processors that a list such as `0-3,^2,6` names. */
export function cpusIn(list: string, count: number): number[] {
  const ranges = [...list.matchAll(/(\^?)(\d+)(?:-(\d+))?/g)];
  return upTo(count).filter((cpu) => {
    const range = ranges.findLast(([, , first, last = first]) => cpu >= Number(first) && cpu <= Number(last));
    return range?.[1] === '';
  });
}

/** `0-1,3`, for processors in ascending order. */
export function cpuRanges(cpus: readonly number[]): string {
  const firsts = cpus.filter((cpu) => !cpus.includes(cpu - 1));
  const lasts = cpus.filter((cpu) => !cpus.includes(cpu + 1));
  return firsts.map((first, at) => (first === lasts[at] ? first : `${first}-${lasts[at]}`)).join(',');
}

/** `yy-y`. */
export function cpuMap(cpus: readonly number[], count: number): string {
  return upTo(count)
    .map((cpu) => (cpus.includes(cpu) ? 'y' : '-'))
    .join('');
}
