import { useEffect, useState } from 'react';
import { respell } from '../../../programs/cluster/pcs/profile/respell';
import { useSession } from './session';

/** A command of a lab, drill or chapter in the syntax that suits the tool set in use. */
export function useRespelled(command: string): string {
  const tools = useSession(({ view }) => view.tools);
  const [known, setKnown] = useState({ command, tools, text: command });
  useEffect(() => {
    let isWanted = true;
    // The command works as it is written too, so a failed download needs no report.
    respell(command, tools).then(
      (text) => isWanted && text !== command && setKnown({ command, tools, text }),
      () => {},
    );
    return () => {
      isWanted = false;
    };
  }, [command, tools]);
  return known.command === command && known.tools === tools ? known.text : command;
}
