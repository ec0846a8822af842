/** Numbers and times as HAProxy reads them. */

const UNIT_MS = new Map(Object.entries({ us: 0.001, ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 }));

/** HAProxy reads the digits at the start, and takes anything else for 0. */
export const integerOf = (text = ''): number => Number.parseInt(text, 10) || 0;

export const millisOf = (text: string): number =>
  Math.ceil(integerOf(text) * (UNIT_MS.get(/^\d+(us|ms|[smhd])/.exec(text)?.[1] ?? 'ms') ?? 1));

/** The first character that makes a text no time. What follows a unit draws only a warning. */
export const oddInTime = (text: string): string | undefined => text.replace(/^\d+((us|[smhd]).*)?/, '')[0];
