import { useMessages } from '../../messages';
import './drop.css';

const messages = {
  en: {
    page: 'Drop a lab, a saved world or a cluster’s report to open it',
    other: 'To copy a file to a machine, drop it on that machine’s terminal.',
    terminal: (machine: string) => `Drop a file to copy it to ${machine}`,
    where: 'It goes into the shell’s current directory.',
  },
  ko: {
    page: '실습, 저장한 상태 파일, 클러스터 보고서를 놓으면 열립니다',
    other: '머신에 파일을 복사하려면 그 머신의 터미널에 놓으십시오.',
    terminal: (machine: string) => `파일을 놓으면 ${machine}에 복사됩니다`,
    where: '셸의 현재 디렉터리에 저장됩니다.',
  },
};

/** Says what dropping the dragged files here would do. */
export default function DropHint({ over }: { over: HTMLElement }) {
  const t = useMessages(messages);
  const { machine } = over.dataset;
  const { left, top, width, height } = over.getBoundingClientRect();
  return (
    <p className="drop-hint" style={machine ? { left, top, width, height } : undefined}>
      <strong>{machine ? t.terminal(machine) : t.page}</strong>
      {machine ? t.where : t.other}
    </p>
  );
}
