import type { Catalog } from '../../../text/translated';

const en = {
  menu: 'Earlier behaviour',
  cluster: 'This cluster keeps earlier behaviour',
  lab: 'This lab keeps earlier behaviour',
  useCurrent: 'Use current behaviour',
};

const ko: typeof en = {
  menu: '이전 버전의 동작',
  cluster: '이 클러스터는 이전 버전의 동작을 유지합니다',
  lab: '이 실습은 이전 버전의 동작을 유지합니다',
  useCurrent: '현재 동작 사용',
};

export const earlierMessages: Catalog<typeof en> = { en, ko };
