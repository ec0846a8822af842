import type { Catalog } from '../../../text/translated';

const en = {
  notRunning: 'The machine is not running.',
};

const ko: typeof en = {
  notRunning: '머신이 켜져 있지 않습니다.',
};

/** The results of the tester. */
export const sandboxMessages: Catalog<typeof en> = { en, ko };
