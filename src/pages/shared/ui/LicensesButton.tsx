import { useMessages } from '../../messages';
import { licenseMessages } from '../license-messages';
import { openLicenses } from '../licenses';

export function LicensesButton() {
  return (
    <button type="button" className="bar-button" onClick={openLicenses}>
      {useMessages(licenseMessages).title}
    </button>
  );
}
