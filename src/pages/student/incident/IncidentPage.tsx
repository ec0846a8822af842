import { useMessages, useTranslate } from '../../messages';
import { Dialog } from '../../shared/ui/Dialog';
import { ChooseButton } from './ChooseButton';
import { IncidentView } from './IncidentView';
import { incidentMessages } from './messages';
import { PasteBox } from './PasteBox';
import { cancelOpening, useIncident } from './session';
import './incident.css';

const SOURCES = [
  ['report', `pcs cluster report --from "$(date -d '1 hour ago' '+%F %T')" /root/incident`],
  ['inputs', 'ls -lt /var/lib/pacemaker/pengine'],
  ['journal', 'journalctl --since today -o short-iso-precise > $(hostname -s).log'],
  ['cib', 'pcs cluster cib > cib.xml'],
] as const;

export default function IncidentPage() {
  const t = useMessages(incidentMessages);
  const translate = useTranslate();
  const { cancel } = useMessages().app;
  const open = useIncident((session) => session.open);
  const opening = useIncident((session) => session.opening);
  const refusal = useIncident((session) => session.refusal);
  return (
    <>
      {open ? <IncidentView key={open.id} story={open.story} name={open.name} /> : <Invitation />}
      {opening && (
        <Dialog title={t.reading(opening.name)} close={cancelOpening} className="incident-dialog">
          <label className="incident-progress">
            {t.phase[opening.progress.phase]}
            <progress max={100} value={opening.progress.percent} />
          </label>
          <div className="dialog-buttons">
            <button type="button" className="button" data-autofocus onClick={cancelOpening}>
              {cancel}
            </button>
          </div>
        </Dialog>
      )}
      {refusal && (
        <Dialog title={t.refused} close={() => useIncident.setState({ refusal: null })} className="incident-dialog">
          <p role="alert">{translate(refusal)}</p>
        </Dialog>
      )}
    </>
  );
}

function Invitation() {
  const t = useMessages(incidentMessages);
  return (
    <div className="site-content incident-invitation">
      <h1>{t.title}</h1>
      <p className="site-lead">{t.lead}</p>
      <PasteBox />
      <div className="incident-drop">
        <strong>{t.drop}</strong>
        <ChooseButton label={t.choose} isPrimary />
        <p>{t.limits}</p>
        <p>{t.privacy}</p>
      </div>
      <h2>{t.sources}</h2>
      <dl>
        {SOURCES.map(([source, command]) => (
          <div key={source}>
            <dt>{t[source]}</dt>
            <dd>
              <code>{command}</code>
            </dd>
          </div>
        ))}
      </dl>
      <p className="site-lead">{t.simulated}</p>
    </div>
  );
}
