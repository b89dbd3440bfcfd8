@import io.groundwork.controller.report.page.ChangeList
@import io.groundwork.controller.report.page.PageFormat
@import java.util.List
@param List<ChangeList.Change> changes
@param boolean plan
<section id="changes" aria-labelledby="changes-head">
  <h2 id="changes-head">${plan ? "What would change" : "What changed"}</h2>
  @if(changes.isEmpty())
    <p class="none">Nothing.</p>
  @endif
  @for(var change : changes)
    <details class="change item ${change.outcome()}"  open="${change.outcome().equals("stuck")}">
      <summary><span class="badge ${change.outcome()}">${change.outcome().equals("stuck") ? "failed" : change.outcome().replace('-', ' ')}</span>
        <span class="what">${change.resource()}</span>
        @if(!change.drift().isEmpty())<span class="dim">(${change.drift()})</span>@endif
        <span class="where">${change.component()} · ${change.phase()} · ${change.hosts().size() > 3 ? PageFormat.count(change.hosts().size(), "host") : String.join(", ", change.hosts())}</span>
      </summary>
      @for(var version : change.versions())
        <div class="version">
          <p class="dim">${String.join(", ", version.hosts())} · ${version.time()}</p>
          @if(!version.error().isEmpty())
            <p class="error">${version.error()}</p>
          @endif
          @for(var difference : version.differences())
            <p class="difference">${difference.words()}</p>
            @if(!difference.lines().isEmpty())
              <pre class="diff" tabindex="0">@for(var line : difference.lines())<span class="${line.kind()}">${line.text()}
</span>@endfor</pre>
            @endif
          @endfor
          @if(version.empty())
            <p class="none">The log has no details.</p>
          @endif
        </div>
      @endfor
    </details>
  @endfor
</section>
