import type { Catalog } from '../../text/translated';

const en = {
  minutes: ' min',
  seconds: ' s',
};

const ko: typeof en = {
  minutes: '분',
  seconds: '초',
};

/** The units that follow a number. */
export const timeMessages: Catalog<typeof en> = { en, ko };
