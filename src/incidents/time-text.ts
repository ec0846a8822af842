/** Times as the cluster's logs show them. `zone` is how far its clocks are ahead of UTC, in ms. */

const local = (time: number, zone: number) => new Date(time + zone).toISOString();

export const clockText = (time: number, zone: number): string => local(time, zone).slice(11, 19);

export const dateText = (time: number, zone: number): string => local(time, zone).slice(0, 10);

export const zoneText = (zone: number): string =>
  zone === 0 ? 'UTC' : `UTC${zone < 0 ? '-' : '+'}${clockText(Math.abs(zone), 0).slice(0, 5)}`;

/** The time of day, with the date where the story has several. */
export const clockFor =
  (dates: readonly string[], zone: number) =>
  (time: number): string =>
    dates.length > 1 ? `${dateText(time, zone)} ${clockText(time, zone)}` : clockText(time, zone);
