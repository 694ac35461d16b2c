// Prometheus queries. All times come from the server, because the browser's clock may differ.

const TIMEOUT_MS = 15000;
const HISTORY_TIMEOUT_MS = 60000;
export const NEARLY_FULL = 0.9;
export const UP = 'up{job="nodes"}';
export const USAGE = {
  cpu: "node:processors:used",
  memory: "node:memory:used",
  disk: "node:disk:used",
  received: "node:network:received",
  sent: "node:network:sent",
};

const CONTACT_SECONDS = 90; // a running autoscaler reports every 30 seconds

async function request(url, timeout = TIMEOUT_MS) {
  const response = await fetch(url, { cache: "no-store", signal: AbortSignal.timeout(timeout) });
  if (!response.ok) throw new Error(`HTTP ${response.status} from ${url}`);
  return response;
}

const fetchJson = async (url, timeout) => (await request(url, timeout)).json();

/** Return the autoscaler's last report and its age. Until there is one, `kinds` come from the setup. */
async function fetchScaling(kinds) {
  const response = await request("/user/autoscaler.json").catch(() => null);
  const report = await response?.json().catch(() => null);
  if (!report?.activity) return { kinds, activity: "unknown", current: false, waiting: [], events: [] };
  const [now, written] = ["Date", "Last-Modified"].map((name) => Date.parse(response.headers.get(name)) / 1000);
  const lost = report.activity !== "stopped" && now - written > CONTACT_SECONDS;
  const activity = lost ? "lost" : report.activity;
  return { ...report, activity, written, current: !lost && activity !== "stopped" };
}

async function callApi(endpoint, parameters, timeout) {
  return (await fetchJson(`/api/v1/${endpoint}?${new URLSearchParams(parameters)}`, timeout)).data.result;
}

/** Return a query's value at every step, with NaN for gaps. */
export async function fetchHistory(query, { start, end, step }) {
  const [series] = await callApi("query_range", { query, start, end, step }, HISTORY_TIMEOUT_MS);
  const values = new Map(series?.values);
  const times = Array.from({ length: (end - start) / step + 1 }, (_, index) => start + index * step);
  return times.map((time) => ({ time, value: Number(values.get(time)) }));
}

/** Return the current state of the cluster. */
export async function fetchSnapshot() {
  const [{ name, kinds }, [lastScrape], samples, listings] = await Promise.all([
    fetchJson("/user/cluster.json"),
    callApi("query", { query: `max(timestamp(${UP})) or vector(0)` }),
    callApi("query", { query: '{__name__=~"up|node:.+|system_.+|cluster_deadline_seconds"}' }),
    fetchJson("/user/jobs.json").catch(() => null),
  ]);
  const select = (metricName) =>
    samples
      .filter(({ metric }) => metric.__name__ === metricName)
      .map(({ metric, value }) => ({ ...metric, value: Number(value[1]) }));
  const scaling = kinds?.length ? await fetchScaling(kinds) : null;
  return {
    name,
    scaling,
    now: lastScrape.value[0],
    scraped: Number(lastScrape.value[1]),
    nodes: await dropRemoved(listNodes(select, scaling?.current ? scaling.transitions : {})),
    workers: listWorkers(select),
    listings,
    queues: listQueues(select("system_jobs")),
    failedSystems: select("system_up").filter(({ value }) => !value).map(({ system }) => system),
    problems: select("system_problem").map(({ system, problem }) => `${system}: ${problem}`),
    deadline: select("cluster_deadline_seconds").sort((a, b) => a.value - b.value)[0],
  };
}

/** Leave out the unreachable nodes that are no longer targets. Their last samples outlast them. */
async function dropRemoved(nodes) {
  const isDown = ({ severity }) => severity === 2;
  if (!nodes.some(isDown)) return nodes;
  const { activeTargets } = (await fetchJson("/api/v1/targets?state=active")).data;
  const targets = new Set(activeTargets.map(({ labels }) => labels.node));
  return nodes.filter((node) => !isDown(node) || targets.has(node.name));
}

/** Return the schedulers' workers, including those that Prometheus does not monitor. */
function listWorkers(select) {
  const unusable = new Set(select("system_worker_unusable").map(({ worker }) => worker));
  const names = new Set(select("system_worker").map(({ worker }) => worker));
  return [...names].map((name) => ({ name, usable: !unusable.has(name) }));
}

/** Return how many workers of an elastic kind are ready, launching, and out of service. */
export function countWorkers(kind, { current, transitions = {} }, nodes, workers) {
  const isMember = ({ name }) => name.startsWith(kind.name) && /^\d+$/.test(name.slice(kind.name.length));
  // Without a current report, count the nodes that Prometheus reaches.
  const setUp = current ? kind.ready : nodes.filter((node) => node.up && isMember(node)).length;
  const members = workers.filter(isMember);
  return {
    ready: members.length ? Math.min(setUp, members.filter(({ usable }) => usable).length) : setUp,
    launching: current ? kind.launching : 0,
    withheld: members.filter(({ name, usable }) => !usable && !(current && transitions[name])).length,
  };
}

function listNodes(select, transitions) {
  const targets = select("up").filter(({ job }) => job === "nodes");
  const nodes = new Map(targets.map(({ node, value }) => [node, { name: node, up: value === 1, workers: [] }]));
  for (const [key, metricName] of Object.entries(USAGE)) {
    for (const { node, value } of select(metricName)) {
      if (nodes.get(node)?.up) nodes.get(node)[key] = value;
    }
  }
  for (const { worker, system, state } of select("system_worker")) {
    nodes.get(worker)?.workers.push({ system, state });
  }
  for (const { worker, system, reason } of select("system_worker_unusable")) {
    const entry = nodes.get(worker)?.workers.find((candidate) => candidate.system === system);
    if (entry) Object.assign(entry, { unusable: true, reason });
  }
  for (const { worker, state } of select("system_worker_transition")) {
    if (nodes.has(worker)) nodes.get(worker).transition = state === "joining" ? "launching" : state;
  }
  for (const [name, transition] of Object.entries(transitions)) {
    // Prometheus learns of a node only when it is set up.
    if (!nodes.has(name) && transition === "launching") nodes.set(name, { name, up: false, workers: [] });
    if (nodes.has(name)) nodes.get(name).transition = transition;
  }
  return [...nodes.values()].map((node) => ({ ...node, ...assessNode(node) }));
}

/** Return a node's status text, its problems, and a severity from 0 (healthy) to 2 (down). */
function assessNode({ up, workers, memory, disk, transition }) {
  if (transition) return { status: transition, problems: "", severity: 0, busy: false };
  if (!up) return { status: "unreachable", problems: "", severity: 2, busy: false };
  const states = workers.map(({ system, state }) => (workers.length > 1 ? `${system}: ${state}` : state));
  const problems = workers.filter(({ unusable }) => unusable).map(({ reason }) => reason ?? "Out of service");
  if (memory >= NEARLY_FULL) problems.push("Low memory");
  if (disk >= NEARLY_FULL) problems.push("Low disk space");
  return {
    status: states.sort().join(", ") || "up",
    problems: problems.join(" · "),
    severity: problems.length ? 1 : 0,
    busy: workers.some(({ state }) => /busy|allocated|mixed|completing/.test(state)),
  };
}

function listQueues(samples) {
  const queues = new Map();
  for (const { system, queue = "", state, value } of samples) {
    const key = `${system} ${queue}`;
    queues.set(key, { ...queues.get(key), key, system, name: queue, [state]: value });
  }
  return [...queues.keys()].sort().map((key) => queues.get(key));
}
