// The node and queue tables.

import { buildLink } from "./activity.js";
import { append, find, setText, syncChildren } from "./dom.js";
import { formatCount, formatPercent, formatRate } from "./format.js";
import { NEARLY_FULL } from "./metrics.js";

const PAGE_SIZE = 25;
const COLUMNS = [
  { key: "name", title: "Node", children: ["a"], fill: fillName },
  { key: "severity", title: "Status", children: ["span", "small"], fill: fillStatus },
  { key: "cpu", title: "CPU", children: ["span", "i"], fill: fillMeter },
  { key: "memory", title: "Memory", children: ["span", "i"], fill: fillMeter },
  { key: "disk", title: "Disk", children: ["span", "i"], fill: fillMeter },
  { key: "received", title: "Net in", children: ["span"], fill: fillRate },
  { key: "sent", title: "Net out", children: ["span"], fill: fillRate },
];

const compareText = new Intl.Collator("en", { numeric: true }).compare;
const filter = find("#filter");
const problemsOnly = find("#problems-only");
const state = { nodes: [], sortKey: "severity", descending: true, page: 0 };

function fillName([link], node) {
  setText(link, node.name);
  link.href = buildLink({ node: node.name });
  link.onclick = () => find("#activity").scrollIntoView();
}

function fillStatus([badge, detail], node) {
  const normal = node.busy ? "blue" : "green";
  badge.className = `badge ${[node.transition ? "muted" : normal, "amber", "red"][node.severity]}`;
  setText(badge, node.status);
  setText(detail, node.problems);
}

function fillMeter([label, meter], node, key) {
  setText(label, formatPercent(node[key]));
  meter.className = `meter ${key !== "cpu" && node[key] >= NEARLY_FULL ? "amber" : "blue"}`;
  meter.style.setProperty("--used", formatPercent(node[key] || 0));
}

function fillRate([label], node, key) {
  setText(label, formatRate(node[key]));
}

function compareNodes(a, b) {
  const { sortKey, descending } = state;
  const byName = compareText(a.name, b.name);
  const order = sortKey === "name" ? byName : (a[sortKey] ?? -1) - (b[sortKey] ?? -1);
  return (descending ? -order : order) || byName;
}

function matchesFilter({ name, status, problems, severity }) {
  const text = `${name} ${status} ${problems}`.toLowerCase();
  const words = filter.value.toLowerCase().split(/\s+/);
  return (severity > 0 || !problemsOnly.checked) && words.every((word) => text.includes(word));
}

function update(changes) {
  Object.assign(state, changes);
  const nodes = state.nodes.filter(matchesFilter).sort(compareNodes);
  const lastPage = Math.max(0, Math.ceil(nodes.length / PAGE_SIZE) - 1);
  state.page = Math.min(state.page, lastPage);
  const first = state.page * PAGE_SIZE;
  const visible = nodes.slice(first, first + PAGE_SIZE);
  syncChildren(find("#nodes tbody"), "tr", visible, ({ name }) => name, fillRow);

  const direction = state.descending ? "descending" : "ascending";
  for (const { key } of COLUMNS) find(`th.${key}`).ariaSort = key === state.sortKey ? direction : null;
  const range = `${first + 1}–${first + visible.length} of ${formatCount(nodes.length)}`;
  find("#nodes footer").hidden = nodes.length > 0 && lastPage === 0;
  setText(find("#range"), nodes.length ? range : "No matching nodes");
  find("#previous").disabled = state.page === 0;
  find("#next").disabled = state.page === lastPage;
}

function fillRow(row, node) {
  row.className = ["", "problem amber", "problem red"][node.severity];
  COLUMNS.forEach(({ key, children, fill }, index) => {
    const cell = row.cells[index] ?? append(row, "td", { className: key });
    fill(children.map((tag) => cell.querySelector(tag) ?? append(cell, tag)), node, key);
  });
}

function sortBy(key) {
  update({ sortKey: key, descending: key === state.sortKey ? !state.descending : key !== "name", page: 0 });
}

export function showNodes(nodes) {
  update({ nodes });
}

export function showQueues(queues) {
  find("#queues").hidden = !queues.length;
  syncChildren(find("#queues tbody"), "tr", queues, ({ key }) => key, (row, { name, system, running, pending }) => {
    const texts = [name, system, formatCount(running), formatCount(pending)];
    texts.forEach((text, index) => setText(row.cells[index] ?? row.insertCell(), text));
  });
}

for (const { key, title } of COLUMNS) {
  const header = append(find("#nodes thead tr"), "th", { className: key });
  append(header, "button", { textContent: title, onclick: () => sortBy(key) });
}
filter.oninput = problemsOnly.oninput = () => update({ page: 0 });
find("#previous").onclick = () => update({ page: state.page - 1 });
find("#next").onclick = () => update({ page: state.page + 1 });
