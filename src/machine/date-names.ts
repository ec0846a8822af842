/** Month and weekday names of the C locale. As in `struct tm`, months count from January and weekdays from Sunday, both from 0. */
export const MONTHS: readonly string[] =
  'January February March April May June July August September October November December'.split(' ');
export const WEEKDAYS: readonly string[] = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');

export const SHORT_MONTHS: readonly string[] = MONTHS.map((name) => name.slice(0, 3));
export const SHORT_WEEKDAYS: readonly string[] = WEEKDAYS.map((name) => name.slice(0, 3));

/** The index of a name in one of these lists, ignoring case; -1 if it isn't there. */
export const indexOfName = (names: readonly string[], name: string): number =>
  names.findIndex((each) => each.toLowerCase() === name.toLowerCase());
