import { useMessages } from '../../messages';
import { chooseFile } from '../../shared/files/choose-file';
import { openWorldFile } from '../backup/world-files';
import { portfolioMessages } from './messages';
import { SaveAllButton } from './SaveAllButton';

export function WorkButtons() {
  const t = useMessages(portfolioMessages);
  return (
    <div className="work-buttons">
      <SaveAllButton />
      <button type="button" className="button" onClick={() => chooseFile('.zip,.json,.gz', openWorldFile)}>
        {t.open}
      </button>
    </div>
  );
}
