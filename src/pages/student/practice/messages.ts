import type { Catalog } from '../../messages/catalog';

const en = {
  title: 'Practice',
  lead: 'Start from a cluster that already runs a web service, and break it any way you like. Your work in labs is kept, and Undo takes back every step.',
  clusters: 'Running clusters',
  open: 'Open now',
  activities: 'Test yourself',
  checkpoints: 'Classroom checkpoints',
  checkpointsLead: 'Fallen behind in class? Load the machines as they are at the end of each step.',
};

const ko: typeof en = {
  title: '연습',
  lead: '웹 서비스가 이미 실행 중인 클러스터를 열어 마음껏 장애를 일으켜 보십시오. 진행 중인 실습은 그대로 보관되며, 모든 조작은 실행 취소로 되돌릴 수 있습니다.',
  clusters: '실행 중인 클러스터',
  open: '사용 중',
  activities: '실력 점검',
  checkpoints: '수업 체크포인트',
  checkpointsLead: '수업 진도를 놓쳤다면 각 단계를 마친 상태의 머신을 불러올 수 있습니다.',
};

export const practiceMessages: Catalog<typeof en> = { en, ko };
