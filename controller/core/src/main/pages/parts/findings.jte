@import io.groundwork.controller.report.history.LogEntry
@import io.groundwork.controller.report.page.PageFormat
@import io.groundwork.controller.report.page.Failures
@import java.util.List
@param Failures trouble
@param List<LogEntry> notes
<section id="findings" aria-labelledby="findings-head">
  <h2 id="findings-head">Findings</h2>
  @if(trouble.warnings().isEmpty())
    <p class="none">${trouble.passes().isEmpty() ? "No findings." : "No warnings or errors."}</p>
  @else
  <div class="scroll" tabindex="0" role="region" aria-labelledby="findings-head">
  <table>
    <thead><tr><th scope="col">Host</th><th scope="col">Check</th><th scope="col">Level</th><th scope="col">Found</th><th scope="col">Why it matters</th><th scope="col">What to do</th></tr></thead>
    <tbody>
    @for(var finding : trouble.warnings())
      <tr class="item"><td class="host">${finding.host().isEmpty() ? "whole cluster" : finding.host()}</td><td>${finding.text("check")}</td><td><span class="badge ${finding.text("level").equals("error") ? "bad" : "changed"}">${finding.text("level")}</span></td><td class="long">${finding.text("seen")}</td><td class="long">${finding.text("why")}</td><td class="long">${finding.text("do")}@if(finding.text("mends").equals("true")) <small>install fixes it</small>@endif</td></tr>
    @endfor
    </tbody>
  </table>
  </div>
  @endif
  @if(!trouble.passes().isEmpty())
    <details><summary>${PageFormat.count(trouble.passes().size(), "check")} passed</summary>
      <ul>@for(var finding : trouble.passes())<li class="item"><b class="host">${finding.host().isEmpty() ? "whole cluster" : finding.host()}</b> ${finding.text("check")} <span class="dim">${finding.text("seen")}</span></li>@endfor</ul>
    </details>
  @endif
  @if(!notes.isEmpty())
    <h3>Notes</h3>
    <ul>@for(var note : notes)<li class="item">@if(!note.host().isEmpty())<b class="host">${note.host()}</b> @endif@if(!note.text("component").isEmpty())${note.text("component")}: @endif${note.text("text")}</li>@endfor</ul>
  @endif
</section>
