import type { Catalog } from '../../text/translated';

const en = {
  compare: 'Compare pcs config with the goal.',
  differs: 'The resource exists, but is set up differently.',
  misnamed: 'A resource of this kind has another id than the goal asks for. Delete it, then create it again.',
  stray: 'A similar entry exists, but is set up differently. Delete it, then create it again.',
  lookAtFile: (file: string, machine: string) => `Look at ${file} on ${machine}.`,
  edit: (file: string) => `${file} has to be edited.`,
  lookAtCommand: (tool: string, machine: string) => `Look at the ${tool} command on ${machine}.`,
  need: (commandName: string) => `You need ${commandName}.`,
};

const ko: typeof en = {
  compare: 'pcs config의 출력을 목표와 비교하십시오.',
  differs: '리소스는 있지만 설정이 다릅니다.',
  misnamed: '같은 종류의 리소스가 목표와 다른 id로 만들어져 있습니다. 삭제한 뒤 다시 만드십시오.',
  stray: '비슷한 항목이 있지만 설정이 다릅니다. 삭제한 뒤 다시 만드십시오.',
  lookAtFile: (file, machine) => `${machine}에서 ${file} 파일을 살펴보십시오.`,
  edit: (file) => `${file} 파일을 편집해야 합니다.`,
  lookAtCommand: (tool, machine) => `${machine}에서 ${tool} 명령을 살펴보십시오.`,
  need: (commandName) => `${commandName} 명령이 필요합니다.`,
};

/** The hints that the studio writes into a lab. */
export const hintMessages: Catalog<typeof en> = { en, ko };
