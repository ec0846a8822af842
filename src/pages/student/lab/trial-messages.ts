import type { Catalog } from '../../../text/translated';

const en = {
  watch: 'Replay in the topology',
};

const ko: typeof en = {
  watch: '구성도에서 재생',
};

export const trialMessages: Catalog<typeof en> = { en, ko };
