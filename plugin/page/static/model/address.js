// The part of the URL after "#": #/NAMESPACE/NAME/INCIDENT.

/**
 * @param {string} key NAMESPACE/NAME
 * @param {string} [incident]
 */
export function addressOf(key, incident) {
  const [namespace = "", ...name] = key.split("/");
  return `#/${[namespace, name.join("/"), ...(incident ? [incident] : [])].map(encodeURIComponent).join("/")}`;
}

/**
 * An address that names no group, or is malformed, means the overview.
 * @param {string} hash
 * @param {Source} [source]
 */
export function readAddress(hash, source) {
  const [, namespace, name, incident] = hash.split("/").map(decode);
  return {
    key: source?.group || (namespace && name ? `${namespace}/${name}` : ""),
    incident: incident || source?.incident || "",
  };
}

/** @param {string} part */
function decode(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return "";
  }
}
