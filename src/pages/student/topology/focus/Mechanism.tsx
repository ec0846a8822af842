import { useDrawing } from '../drawing';
import { Beliefs } from './Beliefs';
import { DisabledServices } from './DisabledServices';
import { Race } from './Race';
import { StoppedServices } from './StoppedServices';
import { Tallies } from './Tallies';
import { TicketRule } from './TicketRule';
import { TokenRing } from './TokenRing';
import { Watchdogs } from './Watchdogs';
import { WitnessVote } from './WitnessVote';
import './focus.css';

/** The mechanism that a figure is about, drawn over the room. Labs never load it. */
export function Mechanism() {
  const { focus } = useDrawing().scene;

  switch (focus) {
    case 'beliefs':
      return <Beliefs />;
    case 'token':
      return <TokenRing />;
    case 'majority':
      return (
        <>
          <Tallies place="above" />
          <StoppedServices />
        </>
      );
    case 'sites':
      return <DisabledServices />;
    case 'ticket':
      return (
        <>
          <TicketRule />
          <StoppedServices />
        </>
      );
    case 'race':
      return <Race />;
    case 'witness':
      return (
        <>
          <WitnessVote />
          <Tallies place="below" />
        </>
      );
    case 'watchdog':
      return <Watchdogs />;
    default:
      return null;
  }
}
