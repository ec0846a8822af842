import type { Catalog } from '../../../text/translated';

const en = {
  failed: 'failed',
  watch: 'Replay in the topology',
};

const ko: typeof en = {
  failed: '실패',
  watch: '구성도에서 재생',
};

export const trialMessages: Catalog<typeof en> = { en, ko };
