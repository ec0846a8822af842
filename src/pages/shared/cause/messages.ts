import type { Catalog } from '../../../text/translated';

const en = {
  place: (machine: string, path: string, line: number) => `${path} on ${machine}, line ${line}`,
};

const ko: typeof en = {
  place: (machine, path, line) => `${machine}의 ${path}, ${line}번째 줄`,
};

export const cardMessages: Catalog<typeof en> = { en, ko };
