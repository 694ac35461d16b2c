// The table of jobs. Its text comes from users, and is never parsed as HTML.

import { append, find, setText, syncChildren } from "./dom.js";
import { formatDuration, MISSING } from "./format.js";

const COLUMNS = ["id", "title", "owner", "state", "hosts", "time", "reason"];

function fillRow(row, { id, name, user, running, nodes, since, reason }, now) {
  const time = since ? formatDuration(now - since) : MISSING;
  const texts = { id, title: name, owner: user, hosts: nodes, time, reason };
  COLUMNS.forEach((key, index) => {
    const cell = row.cells[index] ?? append(row, "td", { className: key });
    if (key !== "state") return setText(cell, texts[key]);
    const badge = cell.firstElementChild ?? append(cell, "span");
    badge.className = `pill ${running ? "blue" : "amber"}`;
    setText(badge, running ? "running" : "waiting");
  });
}

/** Show the jobs of each system in `listings`, which is null if they cannot be loaded. */
export function showJobs({ listings, now }) {
  find("#jobs").hidden = !listings?.length;
  if (!listings) return;
  const jobs = listings.flatMap(({ system, jobs }) => jobs.map((job, index) => ({ ...job, key: `${system} ${index}` })));
  jobs.sort((a, b) => b.running - a.running);
  syncChildren(find("#jobs tbody"), "tr", jobs, ({ key }) => key, (row, job) => fillRow(row, job, now));
  const notes = listings.flatMap(({ system, failed, truncated }) => [
    failed && `Cannot list the jobs of ${system}.`,
    truncated && `Only the first 50 running and 50 waiting jobs of ${system} are listed.`,
  ]);
  const note = notes.filter(Boolean).join(" ") || (jobs.length ? "" : "No jobs are running or waiting.");
  find("#jobs .rows").hidden = !jobs.length;
  find("#jobs footer").hidden = !note;
  setText(find("#jobs footer small"), note);
}
